group: ""
version: v1
types:
  TopologySelectorTerm:
    atomic: true
    lists:
      matchLabelExpressions: atomic
  TopologySelectorLabelRequirement:
    lists:
      values: atomic
