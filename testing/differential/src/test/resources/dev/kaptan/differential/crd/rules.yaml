schema:
  type: object
  properties:
    s: {type: string, maxLength: 50}
    t: {type: string, maxLength: 7}
    long: {type: string}
    e: {type: string, enum: [a, ééé]}
    i: {type: integer}
    d: {type: number}
    b: {type: boolean}
    bytes: {type: string, format: byte, maxLength: 40}
    time: {type: string, format: date-time}
    span: {type: string, format: duration}
    port: {x-kubernetes-int-or-string: true}
    shortPort: {x-kubernetes-int-or-string: true, maxLength: 5}
    none: {type: string, nullable: true, maxLength: 5}
    a-b: {type: string, maxLength: 9}
    namespace: {type: string, maxLength: 9}
    return: {type: integer}
    ints: {type: array, maxItems: 6, items: {type: integer}}
    strings: {type: array, maxItems: 5, items: {type: string, maxLength: 11}}
    set: {type: array, maxItems: 4, x-kubernetes-list-type: set, items: {type: integer}}
    many: {type: array, items: {type: integer}}
    m: {type: object, maxProperties: 3, additionalProperties: {type: string, maxLength: 13}}
    o: {type: object, properties: {s: {type: string, maxLength: 17}, l: {type: array, maxItems: 8, items: {type: string, maxLength: 3}}}}
    rows:
      type: array
      maxItems: 3
      items:
        type: object
        properties:
          name: {type: string, maxLength: 19}
          cells: {type: array, maxItems: 4, items: {type: object, properties: {name: {type: string, maxLength: 23}, l: {type: array, maxItems: 2, items: {type: string, maxLength: 29}}}}}

objects:
  full:
    {s: "a,b", t: 1.2.3.4, long: a, e: a, i: 2, d: 2, b: true, bytes: YQ==, time: "2020-01-02T03:04:05Z", span: 90m, port: 80, shortPort: http, none: a, a-b: c, namespace: ns, return: 1,
     ints: [1, 2, 3], strings: [b, a], set: [2, 1], many: [1], m: {a: b}, o: {s: a, l: [a]}, rows: [{name: a, cells: [{name: a, l: [a]}]}]}
  empty:
    {s: "", t: "", long: "", e: ééé, i: 0, d: 0.5, b: false, bytes: "AA==", time: "1970-01-01T00:00:00+01:00", span: 0s, port: "", shortPort: 0, none: null, a-b: "", namespace: "", return: 0,
     ints: [], strings: [], set: [], many: [], m: {}, o: {}, rows: []}
  absent: {}

# Rules whose cost and results are compared.
evaluated:
- "true"
- self.b && self.i > 1 || self.d < 1.0
- self.i < self.d
- 10 / self.i == 5
- self.i * 9223372036854775807 > 0
- self.s == self.t
- self.s + self.t != 'a'
- self.s < self.t
- self.e == 'a'
- self.e.contains(self.e)
- size(self.bytes) == 1
- string(self.bytes) == self.s
- bytes(self.s) + self.bytes == b'a,ba'
- self.time + self.span > timestamp('2020-01-02T04:00:00Z')
- self.time.getHours('Europe/Berlin') == 4
- self.span.getMinutes() == 90
- type(self.port) == int
- type(self.s) == string
- self.port == 80 || self.port == ''
- self.shortPort.matches('^h')
- has(self.none)
- dyn(self.none) == null
- self.?none.hasValue()
- dyn(self.i) == self.d
- self.a__dash__b.contains('c')
- self.__namespace__.contains('s')
- self.namespace == 'ns'
- self.return == 1
- has(self.o.s) && !has(self.m.b)
- "self.b ? self.s.contains('a') : self.t.contains('1')"
- "(self.b ? self.s : self.t).contains('a')"
- self.s.startsWith(self.t) || self.s.endsWith('b')
- self.s.matches('^[a-z,]+$')
- matches(self.s, self.t)
- self.s.find('[a-z]') == 'a'
- self.s.findAll('[a-z]').size() == 2
- self.s.findAll('[a-z]', 1).all(x, x.contains('a'))
- self.s.charAt(0) == 'a'
- self.s.indexOf('b') == 2 && self.s.lastIndexOf('a', 1) == 0
- self.s.lowerAscii().upperAscii().trim().contains('A')
- self.s.substring(1).contains(',')
- self.s.replace('a', 'xyz').contains('y')
- self.s.replace('', 'x').contains('x')
- self.s.replace(self.t, self.t, 1).contains('a')
- self.s.split(',').all(x, x.size() < 2)
- self.s.split(',').all(x, x.matches('^[a-z]$'))
- self.s.split(',', 2).exists(x, x == self.t)
- self.s.split(',')[0].contains('a')
- self.s.split(',').map(x, x + 'a').exists(x, x.contains('ba'))
- "'%s-%d'.format([self.s, self.i]) == 'a,b-2'"
- strings.quote(self.s).contains('a')
- self.strings.join('-').contains('b-a')
- self.strings.join() == 'ba'
- self.strings.isSorted()
- self.strings.min() == 'a'
- self.strings.indexOf('a') == 1
- self.ints.sum() == 6 && self.ints.max() == 3
- self.i in self.ints
- self.s in ['a', 'a,b']
- "'a' in self.m"
- self.ints[self.i] == 3
- self.strings[0].contains('b')
- self.m['a'].contains('b')
- self.m.a.size() == 1
- self.ints + self.set == [1, 2, 3, 2, 1]
- self.set == [1, 2]
- self.set + [2, 3] == [1, 2, 3]
- (self.strings + self.strings).all(x, x.contains('a'))
- (['a'] + ['bcd']).all(x, x.contains(self.t))
- "{'a': 'bcd', 'efghi': self.t}.all(k, k.contains('a'))"
- "{'a': 'bcd'}['a'].contains(self.t)"
- dyn(self.strings).all(x, x.contains('a'))
- dyn(['abc']).all(x, x.contains('a'))
- self.ints.exists_one(x, x > 2)
- self.ints.filter(x, x > 1).map(x, x * 2) == [4, 6]
- self.ints.map(x, x > 1, x * 2).size() == 2
- self.strings.filter(x, x != 'a').all(x, x.contains('b'))
- self.strings.map(x, x + x).exists(x, x.contains('bb'))
- self.m.all(k, k.matches('^a$') && self.m[k].matches('^b$'))
- self.m.all(k, v, k.contains('a') && v.contains('b'))
- self.strings.exists(i, v, i == 1 && v.contains('a'))
- self.strings.existsOne(i, v, v == 'a')
- self.strings.exists_one(i, v, v == 'a')
- self.strings.transformList(i, v, v + 'x').all(x, x.contains('x'))
- self.m.transformMap(k, v, v + 'x').a == 'bx'
- "self.m.transformMapEntry(k, v, {v: k}).size() == 1"
- self.rows.all(r, r.cells.all(c, c.name == r.name))
- self.rows.all(r, self.rows.exists_one(q, q.name == r.name))
- self.rows.map(r, r.name).all(x, x.contains('a'))
- self.o.l.all(i, v, v.contains('a'))
- self.rows[0].cells[0].name.contains('a')
- self.o == self.o && self.rows == self.rows
- sets.contains(self.ints, self.set)
- sets.equivalent(self.set, [1, 2]) || sets.intersects(self.ints, [7])
- self.?s.orValue('') == 'a,b'
- self.?o.s.hasValue()
- self.?o.?l[0].orValue('z') == 'a'
- self.?ints[?1] == optional.of(2)
- self.?m['a'].hasValue()
- self.m[?'z'].or(self.m[?'a']).value() == 'b'
- self.?i.optMap(x, x + 1).orValue(0) == 3
- self.?o.optFlatMap(x, x.?s).hasValue()
- self.?s.optMap(x, x.size() > 1).orValue(false)
- optional.ofNonZeroValue(self.i).hasValue()
- "[?self.?i, 1].size() == 2"
- "{?'a': self.?s}.size() == 1"
- self.ints.first().orValue(0) + self.ints.last().orValue(0) == 4
- optional.unwrap([self.?i, optional.none()]) == [2]
- "[self.?i].unwrapOpt().size() == 1"
- isIP(self.t) && ip(self.t).family() == 4
- ip.isCanonical(self.t)
- ip(self.t) == ip('1.2.3.4') && ip(self.t).isGlobalUnicast()
- cidr('1.0.0.0/8').containsIP(self.t)
- cidr('1.0.0.0/8').containsIP(ip(self.t))
- cidr('1.0.0.0/8').containsCIDR(self.t + '/32')
- isCIDR(self.s) || cidr('1.2.3.4/8').masked().ip() == ip('1.0.0.0')
- isQuantity(self.s) || quantity('1Ki').add(self.i).isGreaterThan(quantity('1025'))
- quantity(self.t) == quantity('1')
- isSemver(self.t) || semver('1.2.3').major() == self.i
- semver(self.t, true) == semver('1.2.3')
- isURL(self.s) || url('http://a:1/' + self.s).getEscapedPath() == '/a,b'
- url('/' + self.s) == url('/' + self.t)
- "!format.dns1123Label().validate(self.s).hasValue()"
- format.named('uuid').value() == format.uuid()
- int(self.d) == self.i && double(self.i) == self.d && uint(self.i) == 2u
- string(self.i) == '2'

# Rules whose cost is compared, or that do not compile.
estimated:
- self.rows.filter(r, has(r.name)).all(r, r.name.contains('a'))
- self.rows.all(r, r.cells.all(c, c.l.all(x, x.contains(c.name) && x.contains(r.name))))
- self.none == null
- self.i == self.d || self.i < 1
- self.long.contains('a')
- self.long == oldSelf.long
- oldSelf.hasValue() && oldSelf.value().s.contains('a')
- self.many.all(x, x > 0)
- self.many.all(x, x in self.many)
- self.port.contains('a')
- self.namespace.contains('s')
- self.m.a.contains('b')
- self.?s.orValue('').contains('a')
- self.?s == oldSelf.?s
- self.?i == oldSelf.?i
- self.?strings.orValue([]).all(x, x == 'a')
- self.?s.optMap(x, x.contains('a')).orValue(false)
- self.s.split(',').join('-') == 'a'
- self.s.split(',', -1).all(x, x == 'a')
- self.s.split(',').isSorted()
- string(self.i).contains('1')
- (string(self.i) + 'a') == 'b'
- quantity(self.s) != quantity(self.t)
- ip(self.s) != ip(self.t)
- type(self.s) == type(self.t)
- self.other == 1
- self.i == 'a'
- self.i + self.d > 0
- "[1, 'a'].size() == 2"
- self.s.matches('(')
- duration('x') > self.span
- self.s.reverse() == 'a'
- self.ints.existsOne(x, x > 1)
- cel.bind(x, 1, x == 1)
- math.greatest(1, 2) == 2
- base64.encode(b'a') == ''
- self.s

otherSchemas:
  string:
    schema: {type: string, maxLength: 30}
    rules:
    - self.split(',').all(x, x.contains('a'))
    - self.split(',').all(x, x.split('=').all(z, z.matches('^a+$')))
    - type(self) == string
    - self.split(',')[0] == oldSelf
    - oldSelf.hasValue() && oldSelf.value() == self
    - oldSelf.hasValue() && oldSelf == optional.of(self)
  list:
    schema: {type: array, items: {type: object, required: [name], properties: {name: {type: string, maxLength: 9}, l: {type: array, maxItems: 2, items: {type: string, maxLength: 5}}}}}
    rules:
    - self.all(x, x.name != '')
    - self.all(x, x.l.all(z, z != x.name))
    - self.exists(i, x, x.name.contains('a'))
    - self.filter(x, has(x.l)).size() < 2
  map:
    schema: {type: object, maxProperties: 7, additionalProperties: {type: string, maxLength: 9}}
    rules:
    - self.all(k, k.split('/').all(x, x.contains('a')))
    - self.all(k, self[k].split('/').all(x, x.contains('a')))
  resource:
    schema: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true, properties: {metadata: {type: object, properties: {name: {type: string, maxLength: 9}}}}}
    rules:
    - self.metadata.name.contains('a')
    - self.kind == 'a'
    - has(self.metadata.labels)
