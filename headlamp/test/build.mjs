// `node test/build.mjs FOLDER` writes what e2e/headlamp needs: the host page, and the pure modules for Node.

import { build } from "esbuild";
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";

const outdir = process.argv[2];
const options = { outdir, bundle: true, logLevel: "error", tsconfigRaw: {} };

// Pictures, workers, and the editor with its schemas need Vite, which is much slower. The tests use none of them.
const ASSETS = /\?(react|url)$|\.css$|^monaco-editor$|swagger-parser$/;
const withoutAssets = {
  name: "without-assets",
  setup(bundler) {
    bundler.onResolve({ filter: ASSETS }, ({ path }) => ({ path, namespace: "none" }));
    bundler.onLoad({ filter: /./, namespace: "none" }, () => ({ contents: "module.exports = () => null" }));
    // Without translations, Headlamp shows their keys, which are English.
    bundler.onLoad({ filter: /i18n.config\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, "utf8").replace(/import\(`.*`\)/, "Promise.resolve({ default: {} })"),
    }));
  },
};

await build({ ...options, entryPoints: ["src/summary.ts", "src/text.ts"], platform: "node" });
await build({
  ...options,
  entryPoints: ["test/host.jsx"],
  jsx: "automatic",
  minify: true,
  mainFields: ["browser", "module", "main"],
  loader: { ".svg": "dataurl", ".png": "dataurl" },
  define: { "import.meta.env": "{}", global: "globalThis" },
  plugins: [withoutAssets],
});
copyFileSync("dist/main.js", `${outdir}/main.js`);
writeFileSync(
  `${outdir}/index.html`,
  '<!doctype html><meta charset="utf-8"><main></main><script src="/host.js"></script><script src="/main.js"></script>'
);
