group: intstr
version: ""
types:
  IntOrString:
    schema:
      description: "An integer or a string, for example a port's number or name, or a count or a percentage."
      type: string
      format: int-or-string
