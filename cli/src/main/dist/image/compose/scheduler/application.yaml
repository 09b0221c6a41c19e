kaptan:
  client:
    kubeconfig: /keys/scheduler.conf
