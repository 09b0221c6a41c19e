- hosts: localhost
  gather_facts: false
  module_defaults:
    group/kubernetes.core.k8s:
      kubeconfig: "{{ lookup('env', 'KUBECONFIG') }}"
  tasks:
    - name: apply
      kubernetes.core.k8s:
        namespace: default
        apply: true
        definition:
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: play}
          spec:
            replicas: 0
            selector: {matchLabels: {app: play}}
            template:
              metadata: {labels: {app: play}}
              spec: {containers: [{name: a, image: "busybox:1.36", command: [sleep, "600"]}]}
    - name: scale
      kubernetes.core.k8s_scale: {api_version: apps/v1, kind: Deployment, namespace: default, name: play, replicas: 1, wait_timeout: 120}
    - name: copy
      kubernetes.core.k8s_cp: {namespace: default, pod: box, local_path: "{{ work }}/large", remote_path: /tmp/large}
    - name: count
      kubernetes.core.k8s_exec: {namespace: default, pod: box, command: wc -c /tmp/large}
      register: counted
      until: counted.stdout.startswith("8000000")
      retries: 5
      delay: 1
    - name: log
      kubernetes.core.k8s_log: {namespace: default, name: box}
    - name: delete
      kubernetes.core.k8s: {api_version: apps/v1, kind: Deployment, namespace: default, name: play, state: absent}
