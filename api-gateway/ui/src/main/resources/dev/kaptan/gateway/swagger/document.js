// Adds summaries and examples to an OpenAPI v3 document. The server's documents stay equal to upstream's.
import { DELETE_OPTIONS, NAME, OBJECTS, patches, READ_BEFORE_REPLACE } from "./examples.js";

const METHODS = ["get", "put", "post", "delete", "options", "head", "patch"];
const KIND = "x-kubernetes-group-version-kind";

/** Server-side apply requires a field manager. */
const PARAMETERS = { name: NAME, namespace: "default", fieldManager: "swagger-ui" };

const READ_FIRST = "Read the object first, change it, and send all of it. A patch is often easier.";

/** Without an example, Swagger UI would fill every field of a kind with "string". */
const exampleOf = ({ group, version, kind }) => {
  const apiVersion = group ? `${group}/${version}` : version;
  const fields = OBJECTS[`${apiVersion}/${kind}`];
  return { common: Boolean(fields), object: { apiVersion, kind, metadata: { name: NAME }, ...fields } };
};

const prefill = (parameters = []) => parameters.map(each => (each.name in PARAMETERS ? { ...each, example: PARAMETERS[each.name] } : each));

const addBodies = (method, operation) => {
  const { content } = operation.requestBody;
  const { common, object } = exampleOf(operation[KIND]);
  if (method === "patch") {
    const examples = Object.entries(patches(object)).filter(([type]) => type in content);
    return Object.fromEntries(examples.map(([type, example]) => [type, { ...content[type], example }]));
  }
  if (method === "put" && (!common || READ_BEFORE_REPLACE.includes(object.kind))) {
    operation.description = READ_FIRST;
  } else if (method === "post" && !common) {
    operation.description = "Complete the example with the fields of the schema.";
  }
  // The documents accept */*, which is not a Content-Type.
  const example = method === "delete" ? DELETE_OPTIONS : object;
  return { "application/json": { ...Object.values(content)[0], example } };
};

const describe = (method, operation, shared) => {
  const { description = "" } = operation;
  operation.summary ??= description.charAt(0).toUpperCase() + description.slice(1);
  delete operation.description;
  const parameters = [...shared, ...(operation.parameters ?? [])];
  // One click must not delete all objects of a namespace.
  operation.parameters = operation["x-kubernetes-action"] === "deletecollection" ? parameters : prefill(parameters);
  if (operation.requestBody && operation[KIND]) {
    operation.requestBody.content = addBodies(method, operation);
  }
};

/** Changes the document, and returns it. */
export const withExamples = document => {
  for (const item of Object.values(document.paths ?? {})) {
    METHODS.filter(method => item[method]).forEach(method => describe(method, item[method], item.parameters ?? []));
    delete item.parameters;
  }
  // For the responses. A list shows the example of its items.
  for (const schema of Object.values(document.components?.schemas ?? {})) {
    if (schema[KIND]?.length === 1 && !schema.properties?.items) {
      schema.example = exampleOf(schema[KIND][0]).object;
    }
  }
  return document;
};
