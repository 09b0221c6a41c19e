// Sends every example and every operation of the first page, as Swagger UI prefills it, and reports what fails.
async () => {
  const { COMMON_APIS, commonKinds, withExamples } = await import("/swagger-ui/document.js");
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
    if (action === "deletecollection" && !parameters.some(each => each.name === "fieldSelector" && each.example === "metadata.name=example")) {
      problems.push(`${operationId} deletes more than the example`);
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
    const [Accept] = Object.keys(operation.responses[200].content);
    for (const [type, { example }] of Object.entries(operation.requestBody?.content ?? { "application/json": {} })) {
      const response = await fetch(urlOf(operation), { method: operation.method.toUpperCase(), headers: { ...headers, Accept, "Content-Type": type }, body: JSON.stringify(example) });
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

  // Every operation of the first page, each on a new object.
  const firstPage = commonKinds(await Promise.all(COMMON_APIS.map(async api => withExamples(await read(`/openapi/v3/${api}`)))));
  const shown = Object.entries(firstPage.paths).flatMap(([path, item]) => Object.entries(item).map(([method, operation]) => ({ ...operation, path, method })));
  for (const { name } of firstPage.tags) {
    const own = shown.filter(each => each.tags[0] === name);
    const create = own.find(each => each.method === "post" && !each.path.includes("{name}"));
    const object = urlOf(own.find(each => each.path === `${create.path}/{name}`));
    for (const operation of own.filter(each => each !== create)) {
      await execute(create);
      await execute(operation);
      await remove(object);
    }
  }
  if (!shown.some(each => each.path.endsWith("/log"))) {
    problems.push("the first page has no log");
  }
  problems.push(...Object.keys(OBJECTS).filter(key => !executed.has(key)).map(key => `${key} was not sent`));
  return `${requests} requests, ${problems.join("\n") || "no problems"}`;
}
