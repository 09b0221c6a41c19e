"use strict";

// The token stays in this page's memory: closing or loading it again signs out.
let token = "";
let swaggerUi;

const element = id => document.getElementById(id);

const say = text => {
  element("message").textContent = text;
};

const credentials = () => (token ? { Authorization: `Bearer ${token}` } : {});

/** Adds the token to a request of Swagger UI, but to none that leaves this server. */
const authorize = request => {
  if (new URL(request.url, location.href).origin === location.origin) {
    request.headers = { ...request.headers, ...credentials() };
  }
  return request;
};

/** Its own sign-in would want the word "Bearer" typed, and could not load the documents. */
const withoutItsSignIn = () => ({
  wrapComponents: {
    authorizeBtn: () => () => null,
    authorizeOperationBtn: () => () => null,
  },
});

const show = url => {
  if (swaggerUi) {
    swaggerUi.specActions.updateUrl(url);
    swaggerUi.specActions.download(url);
    return;
  }
  swaggerUi = SwaggerUIBundle({
    url,
    dom_id: "#swagger-ui",
    plugins: [withoutItsSignIn],
    requestInterceptor: authorize,
    // The command line beside an answer then shows no token.
    showMutatedRequest: false,
    deepLinking: true,
    tryItOutEnabled: true,
    docExpansion: "list",
    defaultModelsExpandDepth: -1,
    filter: true,
    validatorUrl: null,
  });
};

/** Fills the choice of documents; false where the server refuses to list them. */
const listDocuments = async () => {
  const answer = await fetch("/openapi/v3", { headers: credentials() });
  if (!answer.ok) {
    const status = await answer.json();
    say(token ? `${answer.status}: ${status.message}` : "Sign in with a bearer token.");
    return false;
  }
  const { paths } = await answer.json();
  const options = Object.keys(paths).sort().map(path => new Option(path, paths[path].serverRelativeURL));
  element("documents").replaceChildren(...options);
  const core = options.find(option => option.text === "api/v1") ?? options[0];
  core.selected = true;
  element("choice").hidden = false;
  show(core.value);
  return true;
};

element("documents").addEventListener("change", event => show(event.target.value));

element("sign-in").addEventListener("submit", async event => {
  event.preventDefault();
  token = element("token").value.trim();
  element("token").value = "";
  say("");
  try {
    if (await listDocuments()) {
      say("Signed in.");
    }
  } catch (failure) {
    say(`The server does not answer: ${failure.message}`);
  }
});

// A client certificate, or a server that lets anybody read its documents, needs no token.
listDocuments().catch(failure => say(`The server does not answer: ${failure.message}`));
