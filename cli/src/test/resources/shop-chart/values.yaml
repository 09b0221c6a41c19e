replicas: 2
tag: 1
percent: 19
