# An Incus or LXD profile for a Kaptan node in an unprivileged system container. See system-containers.md.
description: A Kaptan node
config:
  # Lets the node's containerd create namespaces and mount file systems.
  security.nesting: "true"
  # A container cannot load modules itself.
  linux.kernel_modules: br_netfilter,nf_tables,nft_chain_nat,nft_compat,overlay,veth,vxlan
devices: {}
