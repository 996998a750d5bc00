// Only files of the module are read: its flags, its chart and its property names. Nothing is built, so go.sum has its sums alone.
module dnsapi/e2e/toolchain/externaldns/newest

go 1.27.0

require sigs.k8s.io/external-dns v0.24.0
