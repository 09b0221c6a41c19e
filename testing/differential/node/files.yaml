needEngine:
  modes, owners and names in volumes that the kubelet writes:
  - create configmap: {data: {k: one, j: two}}
  - create secret: {stringData: {k: secret}}
  - pod:
      restartPolicy: Never
      containers:
      - volumeMounts: [{name: v, mountPath: /v}, {name: w, mountPath: /w}, {name: p, mountPath: /p}, {name: d, mountPath: /d}, {name: e, mountPath: /e}]
        args: [exit 0]
        see: for d in /v /w /p /d /e; do stat -c "%n %F %a %u:%g" $d; done; stat -c "%n %F %a %u:%g" /v/..data/ /v/k /v/..data/k /w/..data/k /p/a/ /p/a/b /p/a/b/k /p/..data/t; ls -A /v | sed "s/[0-9][0-9]*/N/g"
      volumes:
      - {name: v, configMap: {name: $name}}
      - {name: w, secret: {secretName: $name}}
      - {name: p, projected: {sources: [{secret: {name: $name, items: [{key: k, path: a/b/k}]}}, {serviceAccountToken: {path: t}}]}}
      - {name: d, downwardAPI: {items: [{path: nm, fieldRef: {fieldPath: metadata.name}}]}}
      - {name: e, emptyDir: {}}
  modes and owners with fsGroup and runAsUser:
  - create configmap: {data: {k: one, j: two}}
  - create secret: {stringData: {k: secret}}
  - pod:
      restartPolicy: Never
      containers:
      - volumeMounts: [{name: v, mountPath: /v}, {name: w, mountPath: /w}, {name: p, mountPath: /p}, {name: d, mountPath: /d}, {name: e, mountPath: /e}]
        args: [exit 0]
        see: for d in /v /w /p /d /e; do stat -c "%n %F %a %u:%g" $d; done; stat -c "%n %F %a %u:%g" /v/..data/ /v/k /v/..data/k /w/..data/k /p/a/ /p/a/b /p/a/b/k /p/..data/t; ls -A /v | sed "s/[0-9][0-9]*/N/g"; id
      volumes:
      - {name: v, configMap: {name: $name}}
      - {name: w, secret: {secretName: $name}}
      - {name: p, projected: {sources: [{secret: {name: $name, items: [{key: k, path: a/b/k}]}}, {serviceAccountToken: {path: t}}]}}
      - {name: d, downwardAPI: {items: [{path: nm, fieldRef: {fieldPath: metadata.name}}]}}
      - {name: e, emptyDir: {}}
      securityContext: {fsGroup: 7, runAsUser: 5, supplementalGroups: [9, 7]}
  mounts inside a ConfigMap, Secret, projected and downward API volume:
  - create configmap: {data: {k: one, j: two}}
  - create secret: {stringData: {k: secret}}
  - pod:
      restartPolicy: Never
      containers:
      - volumeMounts: [{name: v, mountPath: /v}, {name: w, mountPath: /v/x/w}, {name: p, mountPath: /v/x/w/p/}, {name: d, mountPath: /v/x/w/p/d}, {name: e, mountPath: /v/x/w/p/d/e}]
        args: [exit 0]
        see: find /v/ ! -path "*/..*" | sort; stat -c "%n %F %a %u:%g" /v/x /v/x/w; touch /v/x/w/p/d/e/f && echo written
      volumes:
      - {name: v, configMap: {name: $name}}
      - {name: w, secret: {secretName: $name}}
      - {name: p, projected: {sources: [{secret: {name: $name, items: [{key: k, path: a/b/k}]}}, {serviceAccountToken: {path: t}}]}}
      - {name: d, downwardAPI: {items: [{path: nm, fieldRef: {fieldPath: metadata.name}}]}}
      - {name: e, emptyDir: {}}
  a mount over a key of a ConfigMap hides the key:
  - create configmap: {data: {k: one, j: two}}
  - create secret: {stringData: {k: secret}}
  - pod:
      restartPolicy: Never
      containers:
      - volumeMounts: [{name: v, mountPath: /v}, {name: w, mountPath: /v/k}]
        args: [exit 0]
        see: ls /v/k; cat /v/j
      volumes:
      - {name: v, configMap: {name: $name}}
      - {name: w, secret: {secretName: $name}}
  a subPath file inside a ConfigMap volume fails, its mount point is a directory:
  - create configmap: {data: {k: one, j: two}}
  - create secret: {stringData: {k: secret}}
  - pod:
      restartPolicy: Never
      containers:
      - volumeMounts: [{name: v, mountPath: /v}, {name: w, mountPath: /v/k, subPath: k}]
        args: [exit 0]
        see: cat /v/k
      volumes:
      - {name: v, configMap: {name: $name}}
      - {name: w, secret: {secretName: $name}}
  the token is mounted inside a Secret at /var/run/secrets:
  - create secret: {stringData: {k: secret}}
  - pod:
      restartPolicy: Never
      containers:
      - volumeMounts: [{name: w, mountPath: /var/run/secrets}]
        args: [exit 0]
        see: ls /var/run/secrets /var/run/secrets/*/*/
      volumes:
      - {name: w, secret: {secretName: $name}}
      automountServiceAccountToken: true
  the last source of a projected path wins, and paths are cleaned:
  - create configmap: {data: {k: one, j: two}}
  - create secret: {stringData: {k: secret}}
  - pod:
      restartPolicy: Never
      containers:
      - volumeMounts: [{name: v, mountPath: /v}]
        args: [exit 0]
        see: cat /v/k /v/x /v/y/z; ls /v
      volumes:
      - {name: v, projected: {sources: [{configMap: {name: $name}}, {secret: {name: $name}}, {configMap: {name: $name, items: [{key: k, path: ./x}, {key: j, path: y//z}]}}]}}
  volumes that nothing mounts are ignored:
  - pod:
      restartPolicy: Never
      containers:
      - args: [exit 0]
        see: echo ran
      volumes:
      - {name: v, secret: {secretName: absent}}
      - {name: h, hostPath: {path: /absent, type: Directory}}
      - {name: z, csi: {driver: absent.example.com}}
  each broken volume gets its own FailedMount:
  - create configmap: {data: {k: one, j: two}}
  - create secret: {stringData: {k: secret}}
  - pod:
      restartPolicy: Never
      containers:
      - volumeMounts: [{name: v, mountPath: /v}, {name: w, mountPath: /w}, {name: p, mountPath: /p}, {name: d, mountPath: /d}, {name: e, mountPath: /e}, {name: f, mountPath: /f}]
        args: [exit 0]
      volumes:
      - {name: v, configMap: {name: $name, items: [{key: x, path: x}]}}
      - {name: w, secret: {secretName: $name, items: [{key: x, path: x}]}}
      - {name: p, projected: {sources: [{secret: {name: a}}, {configMap: {name: b}}]}}
      - {name: d, hostPath: {path: /absent, type: Directory}}
      - {name: f, hostPath: {path: /absent/f, type: FileOrCreate}}
      - {name: e, emptyDir: {medium: Tape}}
  subPathExpr with empty and unset variables:
  - pod:
      restartPolicy: Never
      containers:
      - env: [{name: A, value: ''}]
        volumeMounts: [{name: v, mountPath: /v}, {name: v, mountPath: /s, subPathExpr: t/$(B)/$(A)}]
        args: [exit 0]
        see: ls /v
      volumes:
      - {name: v, emptyDir: {}}
  subPathExpr that expands to an absolute path:
  - pod:
      restartPolicy: Never
      containers:
      - env: [{name: ABS, value: /x}]
        volumeMounts: [{name: v, mountPath: /v}, {name: v, mountPath: /s, subPathExpr: $(ABS)}]
        args: [exit 0]
        see: ls /v
      volumes:
      - {name: v, emptyDir: {}}
  subPathExpr with a backstep that stays inside the volume:
  - pod:
      restartPolicy: Never
      containers:
      - env: [{name: BACK, value: a/../b}]
        volumeMounts: [{name: v, mountPath: /v}, {name: v, mountPath: /s, subPathExpr: $(BACK)}]
        args: [exit 0]
        see: ls /v
      volumes:
      - {name: v, emptyDir: {}}
  subPathExpr with an escaped reference:
  - pod:
      restartPolicy: Never
      containers:
      - env: [{name: A, value: ''}]
        volumeMounts: [{name: v, mountPath: /v}, {name: v, mountPath: /s, subPathExpr: $$(A)}]
        args: [exit 0]
        see: ls /v
      volumes:
      - {name: v, emptyDir: {}}
  subPath through a symlink that leaves the volume:
  - pod:
      restartPolicy: Never
      containers:
      - volumeMounts: [{name: v, mountPath: /v}, {name: v, mountPath: /s, subPathExpr: out}]
        args: [exit 0]
        see: ls /v
      volumes:
      - {name: v, emptyDir: {}}
      initContainers:
      - name: i
        volumeMounts: [{name: v, mountPath: /v}]
        args: [exit 0]
        see: ln -s /etc /v/out; ln -s none /v/gone; touch /v/f
  subPath below a file:
  - pod:
      restartPolicy: Never
      containers:
      - volumeMounts: [{name: v, mountPath: /v}, {name: v, mountPath: /s, subPathExpr: f/x}]
        args: [exit 0]
        see: ls /v
      volumes:
      - {name: v, emptyDir: {}}
      initContainers:
      - name: i
        volumeMounts: [{name: v, mountPath: /v}]
        args: [exit 0]
        see: ln -s /etc /v/out; ln -s none /v/gone; touch /v/f
  subPath through a dangling symlink:
  - pod:
      restartPolicy: Never
      containers:
      - volumeMounts: [{name: v, mountPath: /v}, {name: v, mountPath: /s, subPathExpr: gone}]
        args: [exit 0]
        see: ls /v
      volumes:
      - {name: v, emptyDir: {}}
      initContainers:
      - name: i
        volumeMounts: [{name: v, mountPath: /v}]
        args: [exit 0]
        see: ln -s /etc /v/out; ln -s none /v/gone; touch /v/f
  resolv.conf and hostname keep the edits of an init container, hosts does not:
  - pod:
      restartPolicy: Never
      containers:
      - args: [exit 0]
        see: grep -c mine /etc/resolv.conf /etc/hostname /etc/hosts; true
      initContainers:
      - name: i
        args: [exit 0]
        see: for f in resolv.conf hostname hosts; do echo '# mine' >>/etc/$f; done
  resolv.conf and hostname are read-only with the root file system, hosts is not:
  - pod:
      restartPolicy: Never
      containers:
      - securityContext: {readOnlyRootFilesystem: true}
        args: [exit 0]
        see: 'for f in /etc/resolv.conf /etc/hostname /etc/hosts /dev/shm/x /dev/termination-log; do (: >>$f) 2>/dev/null && echo $f rw || echo $f ro; done'
  the annotations file is quoted like Go, and has the kubelet's own:
  - pod:
      restartPolicy: Never
      containers:
      - volumeMounts: [{name: v, mountPath: /v}]
        env: [{name: S, valueFrom: {fieldRef: {fieldPath: 'metadata.annotations[''kubernetes.io/config.source'']'}}}]
        args: [exit 0]
        see: sed "s/seen=.*/seen/; /^touched/d" /v/a; echo; echo $S
      volumes:
      - {name: v, downwardAPI: {items: [{path: a, fieldRef: {fieldPath: metadata.annotations}}]}}
      metadata: {annotations: {a: "x\r\n\e\_\xE9\"\\"}}
  a zero limit shows the allocatable amount, and absent huge pages 0:
  - pod:
      restartPolicy: Never
      containers:
      - resources: {limits: {memory: '0', cpu: '0'}}
        env: [{name: M, valueFrom: {resourceFieldRef: {resource: limits.memory}}}, {name: C, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}, {name: H, valueFrom: {resourceFieldRef: {resource: limits.hugepages-2Mi}}}, {name: R, valueFrom: {resourceFieldRef: {resource: requests.memory}}}]
        args: [exit 0]
        see: '[ $M -gt 0 ] && [ $C -gt 0 ] && echo allocatable; echo $H $R'
  fileKeyRef to a volume that nothing mounts:
  - pod:
      restartPolicy: Never
      containers:
      - env: [{name: A, valueFrom: {fileKeyRef: {volumeName: v, path: f, key: A, optional: true}}}]
        args: [exit 0]
      volumes:
      - {name: v, emptyDir: {}}
  an FQDN that is too long for the kernel:
  - pod:
      restartPolicy: Never
      containers:
      - args: [exit 0]
      hostname: hhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhh
      subdomain: s
      setHostnameAsFQDN: true
  setHostnameAsFQDN:
  - pod:
      restartPolicy: Never
      containers:
      - args: [exit 0]
        see: hostname; echo $HOSTNAME; cat /etc/hostname; tail -1 /etc/hosts | cut -f2-
      hostname: h
      subdomain: s
      setHostnameAsFQDN: true
  supplementalGroupsPolicy Strict, and status.user:
  - pod:
      restartPolicy: Never
      containers:
      - args: [exit 0]
        see: id -G
      securityContext: {supplementalGroupsPolicy: Strict, supplementalGroups: [7], fsGroup: 9, runAsUser: 5}
  what a plain container sees:
  - pod:
      restartPolicy: Never
      containers:
      - args: [exit 0]
        see: env | cut -d= -f1 | sort | xargs; echo $HOME $PWD; id; umask; grep -E "^(Cap|NoNew)" /proc/self/status; ls /dev | xargs; awk '{print $2, substr($4,1,2)}' /proc/mounts | grep -v cgroup/ | sort | xargs; df -k /dev/shm | awk 'NR==2{print $2}'; stat -c "%n %F %a %u:%g" /etc/hosts /etc/hostname /etc/resolv.conf /dev/termination-log /dev/shm; cat /proc/sys/net/ipv4/ip_unprivileged_port_start /proc/sys/net/ipv4/ping_group_range
  a missing workingDir is created, also for another user:
  - pod:
      restartPolicy: Never
      containers:
      - workingDir: /new/dir
        args: [exit 0]
        see: stat -c "%n %F %a %u:%g" .; id; echo $HOME
      securityContext: {runAsUser: 1234, runAsGroup: 55}
  relative and equal mount paths:
  - create configmap: {data: {k: one, j: two}}
  - create secret: {stringData: {k: secret}}
  - pod:
      restartPolicy: Never
      containers:
      - volumeMounts: [{name: v, mountPath: rel}, {name: w, mountPath: /two}, {name: e, mountPath: /two/}]
        args: [exit 0]
        see: ls /rel /two
      volumes:
      - {name: v, configMap: {name: $name}}
      - {name: w, secret: {secretName: $name}}
      - {name: e, emptyDir: {}}
  a volume at /etc/hosts and /etc/resolv.conf replaces the managed file:
  - create configmap: {data: {k: one, j: two}}
  - pod:
      restartPolicy: Never
      containers:
      - volumeMounts: [{name: v, mountPath: /etc/hosts, subPath: k}, {name: v, mountPath: /etc//resolv.conf, subPath: j}]
        args: [exit 0]
        see: cat /etc/hosts /etc/resolv.conf
      volumes:
      - {name: v, configMap: {name: $name}}
  a memory emptyDir is as large as the Pod's limit:
  - pod:
      restartPolicy: Never
      containers:
      - volumeMounts: [{name: v, mountPath: /v}]
        resources: {limits: {memory: 64Mi}}
        args: [exit 0]
        see: df -k /v | awk 'NR==2{print $2}'; stat -c "%n %F %a %u:%g" /v
      volumes:
      - {name: v, emptyDir: {medium: Memory, sizeLimit: 1Gi}}
  capability names, ALL, lower case, a prefix and an unknown one:
  - pod:
      restartPolicy: Never
      containers:
      - securityContext: {capabilities: {drop: [all], add: [net_bind_service, CAP_CHOWN, NO_SUCH]}}
        args: [exit 0]
        see: grep CapBnd /proc/self/status
  a capability that is added and dropped is dropped:
  - pod:
      restartPolicy: Never
      containers:
      - securityContext: {capabilities: {drop: [CHOWN, NET_ADMIN], add: [CHOWN, NET_ADMIN]}}
        args: [exit 0]
        see: grep CapBnd /proc/self/status
  a volume appears while its Pod waits:
  - pod: {volumes: [{name: v, configMap: {name: $name}}], containers: [{volumeMounts: [{name: v, mountPath: /v}], see: cat /v/k}]}
  - create configmap: {data: {k: one}}
  a subPath that precedes its key stays a directory:
  - create configmap: {data: {j: one}}
  - pod: {volumes: [{name: v, configMap: {name: $name}}], containers: [{volumeMounts: [{name: v, mountPath: /k, subPath: k}], see: stat -c %F /k}]}
  - update configmap: {data: {k: one}}
  - exit c 0
  a restart expands subPathExpr again:
  - pod:
      metadata: {labels: {team: one}}
      volumes: [{name: v, emptyDir: {}}]
      containers:
      - env: [{name: TEAM, valueFrom: {fieldRef: {fieldPath: "metadata.labels['team']"}}}]
        volumeMounts: [{name: v, mountPath: /v}, {name: v, mountPath: /s, subPathExpr: $(TEAM)}]
        see: touch /s/$TEAM; find /v -type f | sort
  - patch: {metadata: {labels: {team: two}}}
  - exit c 0
  a container restarts after its host path was removed:
  - pod: {volumes: [{name: v, hostPath: {path: $dir/d, type: DirectoryOrCreate}}], containers: [{volumeMounts: [{name: v, mountPath: /v}]}]}
  - see c: rmdir /t/d
  - exit c 0
  a container restarts after the Secret of an init container was removed:
  - create secret: {stringData: {k: secret}}
  - pod: {volumes: [{name: v, secret: {secretName: $name}}], initContainers: [{name: i, args: [exit 0], volumeMounts: [{name: v, mountPath: /v}]}]}
  - remove secret
  - exit c 0
