group: resource
version: ""
types:
  Quantity:
    schema:
      description: "A fixed-point number in decimal or binary form, for example 250m, 1.5, 64Mi or 2e3."
      type: string
