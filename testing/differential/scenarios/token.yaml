observe: [secret, account]
scenarios:
  is filled in and deleted with its account:
  - create account robot
  - create token t
  - delete account robot
  leaves the secrets of its account when deleted:
  - create account robot: {secrets: [{name: t}, {name: other}]}
  - create token t
  - delete secret t
  is deleted without an account:
  - create token t
  is deleted if it names an earlier account:
  - create account robot
  - create token t: {metadata: {annotations: {kubernetes.io/service-account.uid: 11111111-1111-1111-1111-111111111111}}}
  gets a new token when it loses the old one:
  - create account robot
  - create token t
  - merge secret t: {data: {token: null}}
  keeps a token that was given:
  - create account robot
  - create token t: {stringData: {token: mine}}
