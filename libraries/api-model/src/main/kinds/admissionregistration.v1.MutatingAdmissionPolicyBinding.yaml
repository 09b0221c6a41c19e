group: admissionregistration.k8s.io
version: v1
kind: MutatingAdmissionPolicyBinding
plural: mutatingadmissionpolicybindings
singular: mutatingadmissionpolicybinding
categories: [api-extensions]
scope: Cluster
storage: mutatingadmissionpolicybindings
strategy: MutatingPolicyBindingStrategy
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: PolicyName, path: .spec.policyName, otherwise: "", description: The policy that is bound}
- {name: ParamRef, computed: bindingParameters, description: The object with the parameters}
- {name: Age, computed: age, description: Time since creation}
