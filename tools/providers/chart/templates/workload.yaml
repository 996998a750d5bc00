{{- include "dnsapi.globals" . }}
{{ include "dnsapi.workload" (dict "root" . "args" (include "@argsTemplate@" .)@metadataServers@) }}
