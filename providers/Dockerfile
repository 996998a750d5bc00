# Image of any provider in this folder: docker build -f providers/Dockerfile --build-arg PROVIDER=<name> .
FROM python:3.14-slim-bookworm AS build
ENV PIP_DISABLE_PIP_VERSION_CHECK=1 \
    UV_COMPILE_BYTECODE=1 \
    UV_LINK_MODE=copy \
    UV_PROJECT_ENVIRONMENT=/opt/dnsapi \
    UV_PYTHON_DOWNLOADS=never
RUN pip install --no-cache-dir uv==0.14.1
WORKDIR /src
COPY pyproject.toml uv.lock ./
# The generated models of kubernetes_asyncio are a third of everything, and nothing imports them
# (libdnsapi/runtime/_library.py). A provider has an extra only if it needs more packages.
ARG PROVIDER
RUN extra=$(sed -n "s/^${PROVIDER:?set the build argument PROVIDER} = \[.*/--extra $PROVIDER/p" pyproject.toml) \
 && uv sync --frozen --no-dev --no-install-project $extra \
 && rm -r /opt/dnsapi/lib/python3*/site-packages/kubernetes_asyncio/client/models \
          /opt/dnsapi/lib/python3*/site-packages/kubernetes_asyncio/client/api
COPY libdnsapi /app/libdnsapi
COPY providers/${PROVIDER}_controller /app/${PROVIDER}_controller
# ENTRYPOINT cannot read a build argument without a shell, so the module gets a fixed name.
RUN printf 'import runpy\nrunpy.run_module("%s_controller", run_name="__main__", alter_sys=True)\n' "$PROVIDER" \
      > /app/provider.py \
 && python -m compileall -q /app

FROM python:3.14-slim-bookworm
# The base brings its standard library without bytecode, and nothing can be written at run time: each start would
# compile anew what it imports. This step comes first, so that all images share its layer.
RUN python -m compileall -q -x '/(test|idlelib|tkinter|turtledemo|lib2to3|ensurepip|pydoc_data|site-packages)/' \
      "$(python -c 'import sysconfig; print(sysconfig.get_path("stdlib"))')"
COPY LICENSE /licenses/LICENSE
ARG PROVIDER
LABEL org.opencontainers.image.title="dnsapi-${PROVIDER}" \
      org.opencontainers.image.description="Programs DNS ledgers at the provider ${PROVIDER}." \
      org.opencontainers.image.licenses="Apache-2.0"
COPY --from=build /opt/dnsapi /opt/dnsapi
COPY --from=build /app /app
ENV PATH=/opt/dnsapi/bin:$PATH \
    PYTHONDONTWRITEBYTECODE=1 \
    PYTHONPATH=/app \
    PYTHONUNBUFFERED=1
WORKDIR /app
USER 65532:65532
EXPOSE 8080
# Kubernetes asks /healthz and /readyz itself.
HEALTHCHECK NONE
ENTRYPOINT ["python", "-m", "provider"]
