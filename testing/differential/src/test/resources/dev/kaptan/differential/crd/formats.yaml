# Each string is validated against each format.
formats: [password, bsonobjectid, uri, email, hostname, ipv4, ipv6, cidr, mac, uuid, uuid3, uuid4, uuid5, isbn, isbn10, isbn13, creditcard, ssn,
  hexcolor, rgbcolor, byte, date, duration, datetime, date-time]
strings: ["", a, A, "a b", é, a-, a.b, a..b, a.b., a_b.c, 1a.b, xn--bcher-kva.example, 507f1f77bcf86cd799439011, /a/b, "http://a/b?c#d", "http://a b", "a:b", "//a", "*",
  "http://[::1]:80", "http://a:x", "/%zz", "/a?%zz", a@b, "A <a@b.c>", a@, "a b@c", 1.2.3.4, 01.2.3.4, 1.2.3.256, 1.2.3, "::1", "::ffff:1.2.3.4", "fe80::1%eth0", "1:2:3:4:5:6:7:8:9",
  1.2.3.4/8, 1.2.3.4/33, 1.2.3.04/08, "::/0", "00:00:5e:00:53:01", 00-00-5e-00-53-01, 0000.5e00.5301, "00:00:5e:00:53",
  a3bb189e-8bf9-3888-9912-ace4e6543002, F47AC10B-58CC-4372-A567-0E02B2C3D479, 886313e13b8a53729b900c9aee199e5d, f47ac10b-58cc-4372-c567-0e02b2c3d479,
  "0321751043", 0-321-75104-X, 978-0321751041, "4111 1111 1111 1111", "4111111111111112", 123-45-6789, "123456789", "#fff", ffffff, "#ffff", "rgb(1, 2, 255)", "rgb(1,2,256)",
  YQ==, YQ, YQ=, "YQ==\n", "a-_b", "2020-02-29", "2021-02-29", "2020-1-1", 1h30m, 1.5s, "-1s", "0", "1", 1d, "2 weeks", 1y, P1D,
  "2020-01-01T00:00:00Z", "2020-01-01t00:00:00.5z", "2020-01-01T00:00:00+01:00", "2020-01-01T00:00:00", "2020-01-01 00:00:00Z", "2020-01-01T24:00:00Z", "2020-01-01T23:59:60Z",
  aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaz]
