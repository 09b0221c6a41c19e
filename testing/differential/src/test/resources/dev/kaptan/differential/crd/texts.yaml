# The grammars of TextSuite. A text is one choice of each of the parts, mostly the first.
#   formats:     formats of a custom resource that get the text
#   expressions: CEL strings that are compared, with the text as self
#   objects:     objects by the path of their collection, with the text in place of TEXT
#   shown:       a pointer to the part of those objects that is compared
url:
  parts:
  - ["https:", "HTTPS:", "http:", "", ":", "a+b:", "1a:", "mailto:", " https:"]
  - ["//", "/", "", "///"]
  - ["", "", "a@", "@", "a:b@", "a b@", "a@b@", "%zz@", "é@"]
  - [a.invalid, "", a_b.invalid, a b, é.invalid, "[::1]", "[::1", "[a]", "[1.2.3.4]", "[fe80::1%25a]", "[fe80::1%a]", "a[b]", "a%41", "a%C3%A9", "a<b", "a|b", "-", "1.2.3.400"]
  - ["", ":443", ":", ":a", ":99999", ":1:2", ":-1"]
  - [/a, "", /, /a b, /%zz, /%41, "/a|b(c)", "/[a]", /é, "/a\tb", /a%2Fb, "/a%2F b", /%, "/a+b c", "/{a}", "*"]
  - ["", "?", "?a=b", "?a=%zz&b=c", "?a b", "?a;b&c", "?a=b+c&a=%41"]
  - ["", "#", "#a", "#%zz", "#a#b", "#a b"]
  formats: [uri]
  expressions:
  - string(isURL(self))
  - url(self).getScheme()
  - url(self).getHost()
  - url(self).getHostname()
  - url(self).getPort()
  - url(self).getEscapedPath()
  - string(url(self).getQuery().size())
  - string(format.uri().validate(self).hasValue())
  objects:
    /apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations:
      metadata: {name: a}
      webhooks: [{name: a.example.com, admissionReviewVersions: [v1], sideEffects: None, clientConfig: {url: TEXT}}]
    /apis/apiextensions.k8s.io/v1/customresourcedefinitions:
      metadata: {name: as.a.k8s.io, annotations: {api-approved.kubernetes.io: TEXT}}
      spec:
        group: a.k8s.io
        scope: Cluster
        names: {kind: A, plural: as}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
duration:
  parts:
  - ["", "-", "+", " ", P, PT]
  - ["1", "0", "", "1.5", ".5", "1.", ".", "1e3", "01", "1,5", "2562047", "2562048", "9223372036854775807", "9223372036854775808", "٣"]
  - ["", " "]
  - [h, s, ms, ns, us, µs, μs, m, "", d, w, H, hours, y, sec]
  - ["", 30m, "1", " 1s", -1s, 0.0000000001s, 99999999999999999999x]
  formats: [duration]
  expressions: ["string(duration(self).getMilliseconds())", "string(duration(self) > duration('0s'))"]
time:
  parts:
  - ["2020", "0000", "9999", "20", "+12020", "-2020"]
  - ["-02-29", "-02-30", "-2-3", "-13-01", "-00-01", "-12-31"]
  - [T, t, " ", ""]
  - ["10", "1", "24", "00", ""]
  - [":00:00", ":00", ":0:00", ":60:00", ":00:60", ""]
  - ["", ".5", ",5", ".", ".123456", ".1234567890123"]
  - [Z, z, "", "+01:00", "-00:00", "+0100", "+01", "+19:00", "-24:00", "+25:00", "+01:60", "+01:61", "+01:00:00", "Z "]
  formats: [date, date-time]
  expressions:
  - string(int(timestamp(self)))
  - string(format.datetime().validate(self).hasValue())
  - string(format.date().validate(self).hasValue())
  shown: /firstTimestamp
  objects:
    /api/v1/namespaces/default/events: {metadata: {name: a}, firstTimestamp: TEXT}
zone:
  parts:
  - [UTC, Europe/Istanbul, europe/istanbul, Asia/Calcutta, Europe/Kyiv, EST, MST, HST, PST, IST, ROC, PRC, CET, EST5EDT, GMT, GMT0, Etc/GMT, Etc/UTC, UT, Z, Zulu, Factory, SystemV/EST5, "", "+01:00", "-1:5", "01:60", "+1"]
  - ["", "", "", "", "+0", "-0", "+1", "-14", "+01:00", /, " "]
  expressions: ["string(timestamp('2020-07-01T12:00:00Z').getHours(self))"]
  objects:
    /apis/batch/v1/namespaces/default/cronjobs:
      metadata: {name: a}
      spec: {schedule: "@daily", timeZone: TEXT, jobTemplate: &job {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}}
schedule:
  parts:
  - ["", " ", "@every 1h", "@daily"]
  - ["*", "", "0", "60", "+1", "-1", "1-", "5-1", "*/0", "*/61", "1/2", "1/2/3", "?", "*-5", "1,,2", ",", "01", "٣", "1-2-3", "*/+2", "99999999999"]
  - [" * ", "\t*\t", "\u00a0* ", "\u2003* ", "  24 "]
  - ["* ", "0 ", "31 ", "L ", "? "]
  - ["* ", "JAN ", "jan-Dec ", "january ", "13 ", "ſep "]
  - ["*", "7", "SUN", "mon-fri/2", "1#2", "* *", "*\n", "FRİ"]
  objects:
    /apis/batch/v1/namespaces/default/cronjobs:
      metadata: {name: a}
      spec: {schedule: TEXT, jobTemplate: *job}
address:
  parts:
  - ["", "", "A <", "\"a, b\" <", " ", "<"]
  - [a@, "", a.b@, a..b@, .a@, "\"a b\"@", é@, a@b@, "a(b)@"]
  - [example, a-b, -a, a_b, "1", é, "[1.2.3.4]", ""]
  - [.com, "", ., .c, .1, ..com, .c-m]
  - ["", ">", " ", " (a)", "\n", ", b@c"]
  formats: [email, hostname, k8s-long-name]
number:
  parts:
  - ["1", "01", "256", "", "::", "::ffff:1", "fe80::", "0a:0b:0c:0d:0e:0f", "0a0b.0c0d.0e0f", "0a-0b-0c-0d-0e-0f", "0a0b0c0d0e0f", "YQ==", "YR==", "YQ", "11111111-1111-4111-8111-111111111111"]
  - [.2.3.4, "", "", "", .2.3, "1"]
  - ["", /8, /08, /33, /, "%a", "\n", " "]
  formats: [ipv4, ipv6, cidr, mac, byte, uuid, uuid4]
  expressions:
  - string(isIP(self))
  - string(isCIDR(self))
  - string(format.byte().validate(self).hasValue())
  - string(format.uuid().validate(self).hasValue())
