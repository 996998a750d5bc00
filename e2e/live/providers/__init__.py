"""One module for each provider. It offers `PROBES`, `UNPROBED` (assumption: reason) and `emulated`."""
