# Each field of the spec is applied as "before", and then as each of "after", as null and not at all.
# The other manager applies the first of "after".
map:
  schema: {type: object, additionalProperties: {type: string}}
  before: {a: b}
  after: [{}, {c: d}]
nullable:
  schema: {type: object, nullable: true, additionalProperties: {type: string}}
  before: {a: b}
  after: [{}]
defaulted:
  schema: {type: object, default: {d: e}, additionalProperties: {type: string}}
  before: {a: b}
  after: [{}]
struct:
  schema: {type: object, properties: {m: {type: object, properties: {a: {type: string}}}}}
  before: {m: {a: b}}
  after: [{}, {m: {}}]
nested:
  schema: {type: object, additionalProperties: {type: object, additionalProperties: {type: string}}}
  before: {m: {a: b}}
  after: [{}, {m: {}}]
free:
  schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
  before: {m: {a: b}}
  after: [{}, {m: {}}, {m: 1}]
atomic:
  schema: {type: object, x-kubernetes-map-type: atomic, additionalProperties: {type: string}}
  before: {a: b}
  after: [{}]
set:
  schema: {type: array, x-kubernetes-list-type: set, items: {type: string}}
  before: [a]
  after: [[], [b]]
keyed:
  schema:
    type: array
    x-kubernetes-list-type: map
    x-kubernetes-list-map-keys: [k]
    items: {type: object, required: [k], properties: {k: {type: string}, m: {type: object, additionalProperties: {type: string}}}}
  before: [{k: a, m: {a: b}}]
  after: [[], [{k: a}], [{k: a, m: {}}]]
