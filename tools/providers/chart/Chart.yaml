apiVersion: v2
name: @name@
description: The provider controller that programs ZoneUnits at @service@.@partOf@
type: application
version: @version@
appVersion: "@version@"
kubeVersion: ">=1.31.0-0"
