group: admissionregistration.k8s.io
version: v1
kind: ValidatingAdmissionPolicyBinding
plural: validatingadmissionpolicybindings
singular: validatingadmissionpolicybinding
categories: [api-extensions]
scope: Cluster
storage: validatingadmissionpolicybindings
strategy: ValidatingPolicyBindingStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: PolicyName, path: .spec.policyName, otherwise: "", description: The policy that is bound}
- {name: ParamRef, computed: bindingParameters, description: The object with the parameters}
- {name: Age, computed: age, description: Time since creation}
types:
  ValidatingAdmissionPolicyBindingSpec:
    lists:
      validationActions: set
  ParamRef:
    atomic: true
    enums: {parameterNotFoundAction: [Allow, Deny]}
