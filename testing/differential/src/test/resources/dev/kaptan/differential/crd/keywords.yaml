# Each value of each keyword is set at each place: a CRD version, and the path from its schema to the place.
places:
  untyped: {at: /properties/spec, schema: {type: object, properties: {spec: {}}}}
  string: {at: /properties/spec, schema: {type: object, properties: {spec: {type: string}}}}
  integer: {at: /properties/spec, schema: {type: object, properties: {spec: {type: integer}}}}
  array: {at: /properties/spec, schema: {type: object, properties: {spec: {type: array, items: {type: string}}}}}
  objects: {at: /properties/spec, schema: {type: object, properties: {spec: {type: array, items: {type: object, required: [a], properties: {a: {type: string}, b: {type: string}}}}}}}
  object: {at: /properties/spec, schema: {type: object, properties: {spec: {type: object, properties: {a: {type: string}}}}}}
  map: {at: /properties/spec, schema: {type: object, properties: {spec: {type: object, additionalProperties: {type: string}}}}}
  intOrString: {at: /properties/spec, schema: {type: object, properties: {spec: {x-kubernetes-int-or-string: true}}}}
  embedded: {at: /properties/spec, schema: {type: object, properties: {spec: {type: object, x-kubernetes-embedded-resource: true, properties: {a: {type: string}}}}}}
  defaulted: {at: /properties/spec, schema: {type: object, properties: {spec: {type: string, default: a}}}}
  embeddedName:
    at: /properties/spec/properties/metadata/properties/name
    schema: {type: object, properties: {spec: {type: object, x-kubernetes-embedded-resource: true, properties: {metadata: {type: object, properties: {name: {type: string}}}}}}}
  mapValue: {at: /properties/spec/additionalProperties, schema: {type: object, properties: {spec: {type: object, additionalProperties: {type: string}}}}}
  listKey:
    at: /properties/spec/items/properties/a
    schema: {type: object, properties: {spec: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [a], items: {type: object, required: [a], properties: {a: {type: string}}}}}}
  alternative: {at: /properties/spec/anyOf/0, schema: {type: object, properties: {spec: {type: object, properties: {a: {type: string}}, anyOf: [{}]}}}}
  root: {at: "", schema: {type: object, properties: {a: {type: string}}}}
  rootWithStatus: {at: "", schema: {type: object, properties: {a: {type: string}}}, subresources: {status: {}}}
  metadata: {at: /properties/metadata, schema: {type: object, properties: {metadata: {type: object}}}}
  name: {at: /properties/metadata/properties/name, schema: {type: object, properties: {metadata: {type: object, properties: {name: {type: string}}}}}}
keywords:
  type: ["", "null", number, boolean, other, [string]]
  format: ["", date, int32, other, password]
  title: ["", a]
  description: [""]
  default: [null, "", a/b, 0, false, [], {}, [a, a], {a: 1}, {other: a}]
  example: [null, 0, {}]
  externalDocs: [{}, {url: a}]
  enum: [[], [a, 0], [null], [a, a]]
  nullable: [true, false]
  minimum: [0, -1.5, a]
  maximum: [0]
  exclusiveMinimum: [true, false]
  multipleOf: [0, -1]
  minLength: [0, -1, 1.5]
  maxLength: [0, -1]
  pattern: ["", "(", "(?=a)", "a{1001}", '\1']
  minItems: [0]
  maxItems: [0, -1]
  uniqueItems: [true, false]
  minProperties: [0]
  maxProperties: [0]
  required: [[], [a, a], [other]]
  items: [{}, {type: integer}, [], [{type: string}], true]
  additionalItems: [true, false, {type: string}]
  properties: [{}, {a: {}}, {a: null}, {"": {type: string}}, {metadata: {type: string}}]
  additionalProperties: [true, false, {}, {type: integer}]
  patternProperties: [{}, {a: {type: string}}]
  definitions: [{}, {a: {type: string}}]
  dependencies: [{}, {a: [b]}]
  id: ["", a]
  $schema: [a]
  $ref: ["", a]
  allOf: [[], [{}], [{type: string}], [{properties: {other: {minLength: 1}}}], [{items: {minLength: 1}}], [{x-kubernetes-validations: [{rule: "true"}]}]]
  anyOf: [[{type: integer}, {type: string}], [{type: string}, {type: integer}], [{description: a}], [{default: a}]]
  oneOf: [[{required: [a]}], [{nullable: true}], [{additionalProperties: {minLength: 1}}]]
  not: [{}, {x-kubernetes-preserve-unknown-fields: true}]
  x-kubernetes-preserve-unknown-fields: [true, false]
  x-kubernetes-embedded-resource: [true, false]
  x-kubernetes-int-or-string: [true, false]
  x-kubernetes-list-type: ["", atomic, set, map, other]
  x-kubernetes-list-map-keys: [[], [a]]
  x-kubernetes-map-type: ["", atomic, granular, other]
  x-kubernetes-validations:
  - []
  - [{}]
  - [{rule: self == oldSelf}]
  - [{rule: self != oldSelf}]
  - [{rule: "1"}]
  - [{rule: "true", message: " "}]
  - [{rule: "true", messageExpression: "1"}]
  - [{rule: "1", messageExpression: "1"}]
  - [{rule: "true", messageExpression: "oldSelf == self ? 'a' : 'b'"}]
  - [{rule: "true", reason: ""}]
  - [{rule: "true", fieldPath: .a}]
  - [{rule: "true", optionalOldSelf: false}]
  - [{rule: "oldSelf.hasValue()", optionalOldSelf: true}]
  - [{rule: "self.all(a, self.all(b, a == b))"}]
  other: [a]
