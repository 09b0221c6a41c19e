apiVersion: v1
kind: Pod
metadata: {name: greeter}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: greeter
      image: busybox:1.36
      command: [sh, -c, "echo $((6 * 7)); sleep 3600"]
