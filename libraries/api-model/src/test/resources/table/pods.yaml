apiVersion: v1
kind: Pod
metadata: {name: running, creationTimestamp: '2026-01-01T23:55:00Z'}
spec: {nodeName: n1, containers: [{name: a}, {name: b}], readinessGates: [{conditionType: g/x}]}
status:
  phase: Running
  podIPs: [{ip: 10.244.0.5}]
  conditions: [{type: Ready, status: 'True'}, {type: g/x, status: 'True'}]
  containerStatuses:
  - {name: a, ready: true, restartCount: 2, state: {running: {}}, lastState: {terminated: {exitCode: 1, finishedAt: '2026-01-01T23:59:55Z'}}}
  - {name: b, ready: true, restartCount: 0, state: {running: {}}}
---
apiVersion: v1
kind: Pod
metadata: {name: pending, creationTimestamp: '2026-01-01T23:59:00Z'}
spec: {containers: [{name: a}]}
status: {phase: Pending}
---
apiVersion: v1
kind: Pod
metadata: {name: creating}
spec: {nodeName: n1, containers: [{name: a}]}
status: {phase: Pending, containerStatuses: [{name: a, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: crashing}
spec: {containers: [{name: a}]}
status: {phase: Running, containerStatuses: [{name: a, ready: false, restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, finishedAt: '2026-01-01T23:58:00Z'}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: initialising}
spec: {initContainers: [{name: i}, {name: j}], containers: [{name: a}]}
status: {phase: Pending, initContainerStatuses: [{name: i, state: {terminated: {exitCode: 0, reason: Completed}}}, {name: j, state: {running: {}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: init-crash}
spec: {initContainers: [{name: i}], containers: [{name: a}]}
status: {phase: Pending, initContainerStatuses: [{name: i, restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, finishedAt: '2026-01-01T23:59:00Z'}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: init-exit}
spec: {initContainers: [{name: i}], containers: [{name: a}]}
status: {phase: Failed, initContainerStatuses: [{name: i, state: {terminated: {exitCode: 3}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: completed}
spec: {containers: [{name: a}]}
status: {phase: Succeeded, containerStatuses: [{name: a, ready: false, restartCount: 0, state: {terminated: {exitCode: 0, reason: Completed}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: half-done}
spec: {containers: [{name: a}, {name: b}]}
status: {phase: Running, conditions: [{type: Ready, status: 'False'}], containerStatuses: [{name: a, ready: false, state: {terminated: {exitCode: 0, reason: Completed}}}, {name: b, ready: true, state: {running: {}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: failed}
spec: {containers: [{name: a}]}
status: {phase: Failed, containerStatuses: [{name: a, ready: false, state: {terminated: {exitCode: 0, signal: 9}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: terminating, deletionTimestamp: '2026-01-02T00:00:00Z'}
spec: {containers: [{name: a}]}
status: {phase: Running, containerStatuses: [{name: a, ready: true, state: {running: {}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: lost, deletionTimestamp: '2026-01-02T00:00:00Z'}
spec: {containers: [{name: a}]}
status: {phase: Running, reason: NodeLost}
---
apiVersion: v1
kind: Pod
metadata: {name: evicted}
spec: {containers: [{name: a}]}
status: {phase: Failed, reason: Evicted}
---
apiVersion: v1
kind: Pod
metadata: {name: sidecar}
spec: {initContainers: [{name: s, restartPolicy: Always}], containers: [{name: a}]}
status: {phase: Running, conditions: [{type: Initialized, status: 'True'}], initContainerStatuses: [{name: s, started: true, ready: true, restartCount: 1, state: {running: {}}, lastState: {terminated: {exitCode: 1, finishedAt: '2026-01-01T22:00:00Z'}}}], containerStatuses: [{name: a, ready: true, restartCount: 0, state: {running: {}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: gated}
spec: {schedulingGates: [{name: g}], containers: [{name: a}]}
status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: SchedulingGated}]}
