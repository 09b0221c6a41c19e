// Groups the operations of an OpenAPI v3 document by kind, and adds summaries, examples and errors. The server's documents stay equal to upstream's.
import { DELETE_OPTIONS, NAME, OBJECTS, patches, READ_BEFORE_REPLACE } from "./examples.js";

const METHODS = ["get", "put", "post", "delete", "options", "head", "patch"];
const ACTION = "x-kubernetes-action";
const KIND = "x-kubernetes-group-version-kind";

/** Server-side apply requires a field manager. */
const PARAMETERS = { name: NAME, namespace: "default", fieldManager: "swagger-ui" };

const READ_FIRST = "Read the object first, change it, and send all of it. A patch is often easier.";

/** The kinds of the first page, in its order. */
const COMMON_KINDS = [
  "Deployment", "Pod", "Service", "Ingress", "ConfigMap", "Secret", "Namespace", "PersistentVolumeClaim", "StatefulSet", "DaemonSet", "Job", "CronJob",
  "HorizontalPodAutoscaler", "NetworkPolicy", "ServiceAccount", "Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding", "Node", "Event",
];

/** The subresources of the first page. The others are for controllers, or need a client that streams. */
const COMMON_SUBRESOURCES = [undefined, "/eviction", "/log", "/scale", "/token"];

export const COMMON_APIS = ["api/v1", "apis/apps/v1", "apis/batch/v1", "apis/autoscaling/v2", "apis/networking.k8s.io/v1", "apis/rbac.authorization.k8s.io/v1"];

const INTRODUCTION = "Open a kind, then an operation, and press **Execute**. The examples create and change objects named `example` in the namespace `default`.";

const ACTIONS = ["list", "post", "get", "patch", "put", "delete", "deletecollection"];

/** Each error with its reason, its meaning, and the actions that can have it; all if there are none. */
const ERRORS = [
  [401, "Unauthorized", "The token is invalid or has expired."],
  [403, "Forbidden", "The user lacks the permission, or an admission rule or a quota rejects the request."],
  [404, "NotFound", "The object or its namespace does not exist.", ["post", "get", "patch", "put", "delete"]],
  [409, "AlreadyExists", "An object of that name exists.", ["post"]],
  [409, "Conflict", "The object has changed since it was read, or another field manager owns a field. Read it again.", ["patch", "put", "delete"]],
  [422, "Invalid", "The object fails validation. `details.causes` names each field.", ["post", "patch", "put"]],
];

const addErrors = operation => {
  for (const [code, reason, meaning] of ERRORS.filter(([, , , actions]) => !actions || actions.includes(operation[ACTION]))) {
    (operation.responses ??= {})[code] = { description: `A Status with the reason **${reason}**. ${meaning}` };
  }
};

const RESOURCE_PATH = /^\/(?:api|apis\/[^/]+)\/[^/]+\/(?<watch>watch\/)?(?:namespaces\/\{namespace}\/)?(?<resource>[^/]+)(?:\/\{name}(?<subresource>\/.+)?)?$/;

const operationsOf = document => Object.entries(document.paths ?? {}).flatMap(([path, item]) => METHODS.filter(method => item[method]).map(method => ({ path, method, operation: item[method], ...RESOURCE_PATH.exec(path)?.groups })));

/** A subresource belongs to the kind of its resource, although its body may have another. */
const groupByKind = document => {
  const operations = operationsOf(document);
  const own = operations.filter(each => each.resource && !each.subresource && each.operation[KIND]);
  const kinds = new Map(own.map(({ resource, operation }) => [resource, operation[KIND]]));
  for (const { path, operation, resource, subresource, watch } of operations) {
    const allNamespaces = !path.includes("{namespace}") && operations.some(each => each.resource === resource && each.path.includes("{namespace}"));
    operation.tags = [kinds.get(resource)?.kind ?? "Discovery"];
    operation["x-order"] = watch ? 400 : subresource ? 200 : allNamespaces ? 100 : ACTIONS.indexOf(operation[ACTION]);
    operation.deprecated ||= Boolean(watch);
  }
  document.tags = [...kinds.values()].map(({ group, version, kind }) => ({ name: kind, description: group ? `${group}/${version}` : version })).sort((a, b) => a.name.localeCompare(b.name));
};

/** Without an example, Swagger UI would fill every field of a kind with "string". */
const exampleOf = ({ group, version, kind }) => {
  const apiVersion = group ? `${group}/${version}` : version;
  const fields = OBJECTS[`${apiVersion}/${kind}`];
  return { common: Boolean(fields), object: { apiVersion, kind, metadata: { name: NAME }, ...fields } };
};

const prefill = (parameters, values) => parameters.map(each => (each.name in values ? { ...each, example: values[each.name] } : each));

/** Whether a PUT needs fields that the server has set, so that it must start from the stored object. */
const needsStoredObject = (method, operation) => method === "put" && (!exampleOf(operation[KIND]).common || READ_BEFORE_REPLACE.includes(operation[KIND].kind));

const addBodies = (method, operation) => {
  const { content } = operation.requestBody;
  const { common, object } = exampleOf(operation[KIND]);
  if (method === "patch") {
    const examples = Object.entries(patches(object)).filter(([type]) => type in content);
    return Object.fromEntries(examples.map(([type, example]) => [type, { ...content[type], example }]));
  }
  if (needsStoredObject(method, operation)) {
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
  operation.parameters = prefill(parameters, operation[ACTION] === "deletecollection" ? { ...PARAMETERS, fieldSelector: `metadata.name=${NAME}` } : PARAMETERS);
  if (operation.requestBody && operation[KIND]) {
    operation.requestBody.content = addBodies(method, operation);
  }
  addErrors(operation);
};

/** Changes the document, and returns it. */
export const withExamples = (document, title) => {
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
  groupByKind(document);
  document.info = { ...document.info, title, description: INTRODUCTION };
  return document;
};

/** Merges documents of `withExamples`, with only those operations of the common kinds that work as they are prefilled. */
export const commonKinds = documents => {
  const paths = {};
  for (const { path, method, operation, subresource } of documents.flatMap(operationsOf)) {
    if (COMMON_KINDS.includes(operation.tags[0]) && !operation.deprecated && COMMON_SUBRESOURCES.includes(subresource) && !needsStoredObject(method, operation)) {
      (paths[path] ??= {})[method] = operation;
    }
  }
  const tags = documents.flatMap(each => each.tags);
  return {
    ...documents[0],
    info: { ...documents[0].info, title: "Common kinds", description: `${INTRODUCTION} The sidebar has all other operations and kinds, including custom resources.` },
    tags: COMMON_KINDS.flatMap(kind => tags.find(tag => tag.name === kind) ?? []),
    paths,
    components: { ...documents[0].components, schemas: Object.assign({}, ...documents.map(each => each.components?.schemas)) },
  };
};
