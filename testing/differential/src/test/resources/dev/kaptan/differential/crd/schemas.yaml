# Schemas, each with values at the edges of what it accepts. All changes of the samples named ratchet... are recorded.
string: {schema: {type: string}, values: [a, 1]}
boolean: {schema: {type: boolean}, values: [false, "false"]}
integer: {schema: {type: integer}, values: [1, 1.0, 1.5, 9223372036854775807, 9223372036854775808]}
number: {schema: {type: number}, values: [1, 0.1, 1.0e+21, "1"]}
int32: {schema: {type: integer, format: int32}, values: [2147483647, 2147483648, -2147483649]}
int64: {schema: {type: integer, format: int64}, values: [2147483648, 1.0e+19]}
float: {schema: {type: number, format: float}, values: [1.5, 3.5e+38]}
double: {schema: {type: number, format: double}, values: [3.5e+38]}
intOrString: {schema: {x-kubernetes-int-or-string: true}, values: [1, 50%, 1.5]}
quantity: {schema: {x-kubernetes-int-or-string: true, anyOf: [{type: integer}, {type: string}], pattern: '^[0-9]+m?$'}, values: [1, 100m, x, true]}
nullable: {schema: {type: string, nullable: true}, values: [null, a]}
nullableEnum: {schema: {type: string, nullable: true, enum: [a]}, values: [null, a, b]}
enum: {schema: {type: string, enum: [a, ""]}, values: [a, "", A]}
enumOfNumbers: {schema: {type: number, enum: [0, 1.5]}, values: [0, 1.5, 2]}
enumOfObjects: {schema: {type: object, properties: {a: {type: integer}}, enum: [{a: 1}]}, values: [{a: 1}, {a: 2}]}
minimumZero: {schema: {type: integer, minimum: 0}, values: [0, -1]}
maximumZero: {schema: {type: integer, maximum: 0}, values: [0, 1]}
exclusiveBounds: {schema: {type: number, minimum: 0, exclusiveMinimum: true, maximum: 1, exclusiveMaximum: true}, values: [0, 0.5, 1]}
fractionalBounds: {schema: {type: integer, minimum: 0.5, maximum: 2.5}, values: [0, 1, 3]}
multipleOf: {schema: {type: integer, multipleOf: 3}, values: [0, -3, 4]}
fractionalMultipleOf: {schema: {type: number, multipleOf: 0.1}, values: [0.3, 0.35, 1]}
maxLengthZero: {schema: {type: string, maxLength: 0}, values: ["", a]}
length: {schema: {type: string, minLength: 2, maxLength: 3}, values: [a, ééé, abcd, "😀"]}
pattern: {schema: {type: string, pattern: '^a+$'}, values: [aa, ab, "a\n"]}
unanchoredPattern: {schema: {type: string, pattern: '\pL\d'}, values: [-é1-, "11"]}
severalStringErrors: {schema: {type: string, maxLength: 2, pattern: '^a', enum: [a], format: ipv4}, values: [bbb, a]}
maxItemsZero: {schema: {type: array, items: {type: string}, maxItems: 0}, values: [[], [a]]}
items: {schema: {type: array, items: {type: string}, minItems: 1, maxItems: 2}, values: [[], [a], [a, b, c], [a, 1]]}
nullableItems: {schema: {type: array, items: {type: string, nullable: true}}, values: [[null, a]]}
maxPropertiesZero: {schema: {type: object, additionalProperties: {type: string}, maxProperties: 0}, values: [{}, {a: b}]}
propertyCount: {schema: {type: object, additionalProperties: {type: string}, minProperties: 1, maxProperties: 2}, values: [{}, {a: b}, {a: 1, b: b, c: c}, {a: null}]}
required: {schema: {type: object, required: [a], properties: {a: {type: integer}, b: {type: integer}}}, values: [{}, {b: 1}, {b: 2}, {a: 0}, {a: null}]}
requiredButUndeclared: {schema: {type: object, required: [a]}, values: [{}]}
noProperties: {schema: {type: object}, values: [{a: 1}]}
anyAdditional: {schema: {type: object, additionalProperties: true}, values: [{a: {b: 1}}, {a: [{b: 1}]}]}
mapOfObjects: {schema: {type: object, additionalProperties: {type: object, properties: {a: {type: integer, default: 1}}}}, values: [{k: {}}, {k.j: {a: x, other: 1}}]}
atomicMap: {schema: {type: object, x-kubernetes-map-type: atomic, additionalProperties: {type: string}}, values: [{a: b}]}
allOf: {schema: {type: integer, allOf: [{minimum: 1}, {maximum: 2}]}, values: [0, 1, 3]}
anyOf: {schema: {type: string, anyOf: [{pattern: '^a'}, {maxLength: 1}]}, values: [aa, b, bb]}
oneOf: {schema: {type: object, properties: {a: {type: integer}, b: {type: integer}}, oneOf: [{required: [a]}, {required: [b]}]}, values: [{}, {a: 1}, {a: 1, b: 1}]}
not: {schema: {type: string, not: {enum: [a]}}, values: [a, b]}
nestedCombinators: {schema: {type: object, properties: {a: {type: integer}}, allOf: [{properties: {a: {not: {minimum: 5}}}}]}, values: [{a: 4}, {a: 5}]}
defaults: {schema: {type: object, properties: {a: {type: integer, default: 0}, b: {type: string, default: ""}, c: {type: boolean, default: false}, d: {type: array, items: {type: string}, default: []}}}, values: [{}, {a: 1, b: null}]}
nestedDefaults: {schema: {type: object, default: {}, properties: {a: {type: object, default: {}, properties: {b: {type: integer, default: 1}}}}}, values: [null, {a: null}, {a: {b: 2}}]}
nullableDefault: {schema: {type: string, nullable: true, default: a}, values: [null]}
defaultedItems: {schema: {type: array, items: {type: string, default: a}}, values: [[null, b]]}
defaultedValues: {schema: {type: object, additionalProperties: {type: string, default: a}}, values: [{k: null}]}
anything: {schema: {x-kubernetes-preserve-unknown-fields: true}, values: [{a: {b: null}}, [1, a], 1]}
partlyPreserved: {schema: {type: object, x-kubernetes-preserve-unknown-fields: true, properties: {a: {type: object, properties: {b: {type: integer}}}}}, values: [{a: {b: 1, pruned: 1}, kept: {c: 1}}]}
preservedItems: {schema: {type: array, x-kubernetes-preserve-unknown-fields: true, items: {type: object}}, values: [[{a: 1}]]}
embedded:
  schema: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true}
  values:
  - {apiVersion: v1, kind: Pod, metadata: {name: a, other: 1}, spec: {}}
  - {apiVersion: a/b/c, kind: "a b"}
  - {apiVersion: v1, kind: Pod, metadata: {name: a/b, labels: {"a b": c}}}
  - {apiVersion: v1, kind: Pod, metadata: {namespace: A, creationTimestamp: null}}
  - {kind: ""}
embeddedAndPruned: {schema: {type: object, x-kubernetes-embedded-resource: true, properties: {spec: {type: object}}}, values: [{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {a: 1}, other: 1}]}
set: {schema: {type: array, x-kubernetes-list-type: set, items: {type: string}}, values: [[a, b], [a, b, a, a], [a, a]]}
setOfNumbers: {schema: {type: array, x-kubernetes-list-type: set, items: {type: number}}, values: [[1, 1.5], [1.5, 1.5]]}
setOfObjects: {schema: {type: array, x-kubernetes-list-type: set, items: {type: object, x-kubernetes-map-type: atomic, properties: {a: {type: integer}}}}, values: [[{a: 1}, {a: 2}], [{a: 1}, {a: 1}]]}
mapList:
  schema:
    type: array
    x-kubernetes-list-type: map
    x-kubernetes-list-map-keys: [a, b]
    items: {type: object, required: [a], properties: {a: {type: integer}, b: {type: string, default: x}, c: {type: integer}}}
  values: [[{a: 1}, {a: 1, b: z}], [{a: 1}, {a: 1, b: x, c: 1}], [{c: 1}]]
ratchetPlainList: {schema: {type: array, items: {type: string, maxLength: 1}}, values: [[aa], [aa, b], [b, aa], [aa, c]]}
ratchetAtomicList: {schema: {type: array, x-kubernetes-list-type: atomic, items: {type: string, maxLength: 1}}, values: [[aa], [aa, b]]}
ratchetSet: {schema: {type: array, x-kubernetes-list-type: set, items: {type: string, maxLength: 1}}, values: [[aa, b], [b, aa]]}
ratchetMapList:
  schema:
    type: array
    maxItems: 1
    x-kubernetes-list-type: map
    x-kubernetes-list-map-keys: [k]
    items: {type: object, required: [k], properties: {k: {type: string}, a: {type: integer, maximum: 1}, b: {type: integer}}}
  values: [[{k: a, a: 2}], [{k: a, a: 2, b: 1}], [{k: a, a: 2}, {k: b}], [{k: b}, {k: a, a: 2}]]
ratchetUnknownFields: {schema: {type: object, x-kubernetes-preserve-unknown-fields: true, required: [a]}, values: [{}, {b: 1}]}
ratchetRuleInList: {schema: {type: array, maxItems: 9, items: {type: integer, x-kubernetes-validations: [{rule: self < 2}]}}, values: [[2], [2, 1], [1, 2]]}
ratchetRuleOnSet: {schema: {type: array, maxItems: 9, x-kubernetes-list-type: set, items: {type: integer}, x-kubernetes-validations: [{rule: size(self) < 2}]}, values: [[2, 1], [1, 2]]}
ratchetRuleInAtomicMap:
  schema: {type: object, x-kubernetes-map-type: atomic, properties: {a: {type: integer, x-kubernetes-validations: [{rule: self < 2}, {rule: self >= oldSelf}]}, b: {type: integer}}}
  values: [{a: 2}, {a: 2, b: 1}, {a: 1}]
ratchetRuleError: {schema: {type: object, properties: {a: {type: integer}}, x-kubernetes-validations: [{rule: self.a > 0}]}, values: [{}, {a: 0}]}
immutable: {schema: {type: string, x-kubernetes-validations: [{rule: self == oldSelf}]}, values: [a, b]}
immutableSet: {schema: {type: array, maxItems: 9, x-kubernetes-list-type: set, items: {type: integer}, x-kubernetes-validations: [{rule: self == oldSelf}]}, values: [[1, 2], [2, 1], [1]]}
optionalOldSelf: {schema: {type: integer, x-kubernetes-validations: [{rule: "self > oldSelf.orValue(1)", optionalOldSelf: true}]}, values: [1, 2]}
transitionInMapList:
  schema:
    type: array
    maxItems: 9
    x-kubernetes-list-type: map
    x-kubernetes-list-map-keys: [k]
    items: {type: object, required: [k, a], properties: {k: {type: integer}, a: {type: integer}}, x-kubernetes-validations: [{rule: self.a >= oldSelf.a}]}
  values: [[{k: 1, a: 2}], [{k: 2, a: 1}, {k: 1, a: 1}]]
ruleReasons:
  schema:
    type: object
    properties: {a: {type: integer}, m: {type: object, additionalProperties: {type: string}}}
    x-kubernetes-validations:
    - {rule: "self.?a.orValue(0) != 1", reason: FieldValueForbidden, fieldPath: .a}
    - {rule: "self.?a.orValue(0) != 2", reason: FieldValueRequired, fieldPath: ".m['k.j']"}
    - {rule: "self.?a.orValue(0) != 3", reason: FieldValueDuplicate, messageExpression: "'a is ' + 'three'"}
    - {rule: "self.?a.orValue(0) != 4", messageExpression: "self.m.k == '' ? 'a' : 'b'"}
  values: [{a: 1}, {a: 2}, {a: 3}, {a: 4}]
ruleOnNullable: {schema: {type: string, nullable: true, x-kubernetes-validations: [{rule: self == 'a'}]}, values: [null, b]}
ruleOnMapValues: {schema: {type: object, maxProperties: 9, additionalProperties: {type: integer, x-kubernetes-validations: [{rule: self > 0}]}}, values: [{a.b: 0}, {a.b: 0, c: 1}]}
ruleOnIntOrString: {schema: {x-kubernetes-int-or-string: true, x-kubernetes-validations: [{rule: "type(self) == int ? self > 0 : self == 'a'"}]}, values: [0, 1, a, b]}
