// Sends every example of the common kinds, as Swagger UI prefills it, and reports what fails.
async () => {
  const { withExamples } = await import("/swagger-ui/document.js");
  const { OBJECTS, READ_BEFORE_REPLACE } = await import("/swagger-ui/examples.js");
  const headers = { Authorization: `Bearer ${sessionStorage.getItem("kaptan.token")}` };
  const read = async url => (await fetch(url, { headers })).json();
  const problems = [];
  const operations = [];
  for (const { serverRelativeURL } of Object.values((await read("/openapi/v3")).paths)) {
    for (const [path, item] of Object.entries(withExamples(await read(serverRelativeURL)).paths)) {
      for (const [method, operation] of Object.entries(item)) {
        const { group, version, kind } = operation["x-kubernetes-group-version-kind"] ?? {};
        operations.push({ ...operation, path, method, kind, key: [group, version, kind].filter(Boolean).join("/"), action: operation["x-kubernetes-action"] });
      }
    }
  }
  for (const { operationId, summary, action, parameters, requestBody, responses, tags } of operations) {
    if (Boolean(action) === (tags[0] === "Discovery")) {
      problems.push(`${operationId} is listed under ${tags}`);
    }
    if ([401, 403, ...(["post", "put", "patch"].includes(action) ? [409, 422] : [])].some(code => !responses[code]?.description.includes("Status"))) {
      problems.push(`${operationId} lacks an error`);
    }
    if (!summary) {
      problems.push(`${operationId} has no summary`);
    }
    if (action === "deletecollection" && parameters.some(each => each.example)) {
      problems.push(`${operationId} is prefilled`);
    }
    if (Object.values(requestBody?.content ?? {}).some(({ example }) => !example || JSON.stringify(example, null, 2).split("\n").length > 40)) {
      problems.push(`${operationId} has no short example`);
    }
  }

  let requests = 0;
  const urlOf = ({ path, parameters }) => {
    const value = name => parameters.find(each => each.name === name).example;
    const query = parameters.filter(each => each.in === "query" && each.example).map(each => [each.name, each.example]);
    return `${path.replace(/\{(\w+)}/g, (_, name) => value(name))}?${new URLSearchParams([...query, ["fieldValidation", "Strict"]])}`;
  };
  const execute = async operation => {
    for (const [type, { example }] of Object.entries(operation.requestBody.content)) {
      const response = await fetch(urlOf(operation), { method: operation.method.toUpperCase(), headers: { ...headers, "Content-Type": type }, body: JSON.stringify(example) });
      requests++;
      if (!response.ok) {
        problems.push(`${operation.operationId} ${type}: ${await response.text()}`);
      }
    }
  };
  // Removes what an interrupted run or a finalizer has left.
  const remove = async url => {
    await fetch(url, { method: "DELETE", headers });
    await fetch(url, { method: "PATCH", headers: { ...headers, "Content-Type": "application/merge-patch+json" }, body: '{"metadata": {"finalizers": null}}' });
    await fetch(url.replace("?", "/finalize?"), { method: "PUT", headers, body: new Blob(['{"metadata": {"name": "example"}}'], { type: "application/json" }) });
  };
  const common = operations.filter(each => each.key in OBJECTS && each.requestBody && each.action !== "deletecollection");
  const executed = new Set();
  for (const create of common.filter(each => each.method === "post" && !each.path.includes("{name}"))) {
    const own = common.filter(each => each.path === `${create.path}/{name}`);
    const subresources = common.filter(each => each.path.startsWith(`${create.path}/{name}/`) && each.key !== create.key);
    const deletion = own.filter(each => each.method === "delete");
    const reset = async () => {
      await Promise.all(deletion.map(each => remove(urlOf(each))));
      await execute(create);
    };
    await reset();
    const updates = own.filter(each => each.method === "patch" || (each.method === "put" && !READ_BEFORE_REPLACE.includes(each.kind)));
    for (const operation of [...updates, ...deletion]) {
      await execute(operation);
    }
    for (const operation of subresources) {
      await reset();
      await execute(operation);
    }
    await Promise.all(deletion.map(each => remove(urlOf(each))));
    [create, ...subresources].forEach(each => executed.add(each.key));
  }
  problems.push(...Object.keys(OBJECTS).filter(key => !executed.has(key)).map(key => `${key} was not sent`));
  return `${requests} requests, ${problems.join("\n") || "no problems"}`;
}
