spec: "* * * * *"
