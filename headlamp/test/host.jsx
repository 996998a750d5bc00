// Stands in for Headlamp's application shell, which the SDK does not ship. All components and hooks are Headlamp's own.

import "@kinvolk/headlamp-plugin/lib/plugin/index.js";
import RouteSwitcher from "@kinvolk/headlamp-plugin/lib/components/App/RouteSwitcher.js";
import { createMuiTheme } from "@kinvolk/headlamp-plugin/lib/lib/themes.js";
import { setConfig } from "@kinvolk/headlamp-plugin/lib/redux/configSlice.js";
import store from "@kinvolk/headlamp-plugin/lib/redux/stores/store.js";
import { setStore } from "@kinvolk/headlamp-plugin/lib/lib/router/createRouteURL.js";
import { ThemeProvider } from "@mui/material";
import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { createRoot } from "react-dom/client";
import { Provider } from "react-redux";
import { BrowserRouter } from "react-router-dom";

// `kubectl proxy` serves only files, so the query has the page's path and the kubeconfig's namespace.
const query = new URLSearchParams(location.search);
history.replaceState(null, "", query.get("path"));
setStore(store);
store.dispatch(setConfig({ clusters: { main: { name: "main", meta_data: { namespace: query.get("namespace") } } } }));

// By then the plugin's script has registered its routes.
addEventListener("load", () =>
  createRoot(document.querySelector("main")).render(
    <Provider store={store}>
      <QueryClientProvider client={new QueryClient({ defaultOptions: { queries: { retry: false } } })}>
        <ThemeProvider theme={createMuiTheme({ name: "light" })}>
          <BrowserRouter>
            <RouteSwitcher requiresToken={() => false} />
          </BrowserRouter>
        </ThemeProvider>
      </QueryClientProvider>
    </Provider>
  )
);
