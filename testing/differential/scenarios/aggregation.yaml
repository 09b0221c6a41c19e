observe: [clusterrole]
scenarios:
  collects the rules of its parts:
  - create part $ns-b
  - create aggregate $ns
  - create part $ns-a
  - delete clusterrole $ns-b
  lists a rule once:
  - create part $ns-a,$ns-b: {rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
  - create aggregate $ns
  loses rules that were written by hand:
  - create part $ns-a
  - create aggregate $ns: {rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
  follows the labels of a part:
  - create part $ns-a,$ns-b
  - create aggregate $ns
  - patch clusterrole $ns-a: {metadata: {labels: {part-of: null}}}
