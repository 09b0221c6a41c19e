scenarios:
  any HTTP status is a success:
  - pod: {containers: [{postStart: {http: "500"}, preStop: {http: "404"}}]}
  - delete
  a hook has its own default headers:
  - pod: {containers: [{postStart: {http: "302", httpGet: {path: "?hook=1", httpHeaders: [{name: Accept, value: ""}]}}}]}
  a failed postStart hook is followed by preStop:
  - pod: {restartPolicy: Never, containers: [{postStart: {exec: fail}, preStop: {exec: ok}}]}
  a postStart hook that keeps failing ends in a crash loop:
  - pod: {containers: [{postStart: {exec: fail}}]}
  - delete
  a hook without its program fails:
  - pod: {containers: [{preStop: {exec: {command: [absent]}}}]}
  - delete
  a hook that cannot connect fails:
  - pod: {containers: [{preStop: {httpGet: {port: absent}}}]}
  - delete
  later containers and probes wait for a postStart hook:
  - pod: {containers: [{postStart: {exec: hang}, readinessProbe: {http: ok}}, {name: d}]}
  - set c postStart: ok
  a deletion waits for a postStart hook:
  - pod: {containers: [{postStart: {exec: hang}}]}
  - delete 30
  - set c postStart: ok
  a sleep hook uses up the grace period:
  - pod: {terminationGracePeriodSeconds: 12, containers: [{args: [ignore], preStop: {sleep: {seconds: 10}}}]}
  - delete
  preStop runs in a forced deletion:
  - pod: {terminationGracePeriodSeconds: 60, containers: [{preStop: {http: ok}}]}
  - delete 0
  preStop runs at a deadline without a grace period:
  - pod: {terminationGracePeriodSeconds: 0, containers: [{preStop: {http: ok}}]}
  - patch: {spec: {activeDeadlineSeconds: 1}}
  preStop does not run for a container that has exited:
  - pod: {restartPolicy: Never, containers: [{preStop: {http: ok}}, {name: d, preStop: {http: ok}}]}
  - exit c 0
  - delete
  preStop runs when the sandbox is lost:
  - pod: {containers: [{preStop: {http: ok}}]}
  - kill sandbox
