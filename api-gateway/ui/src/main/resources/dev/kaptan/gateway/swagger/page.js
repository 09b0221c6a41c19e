"use strict";

// Shared with the web UI in the same tab. It is never a cookie, so other sites cannot send requests with it.
const TOKEN_KEY = "kaptan.token";

let token = sessionStorage.getItem(TOKEN_KEY) ?? "";
let swaggerUi;

const element = id => document.getElementById(id);

const showMessage = text => {
  element("message").textContent = text;
};

const credentials = () => (token ? { Authorization: `Bearer ${token}` } : {});

/** Adds the token only to requests for this server. */
const authorize = request => {
  if (new URL(request.url, location.href).origin === location.origin) {
    request.headers = { ...request.headers, ...credentials() };
  }
  return request;
};

/** Swagger UI's own dialog requires typing "Bearer", and does not apply to loading the documents. */
const hideAuthorizeButtons = () => ({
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
    plugins: [hideAuthorizeButtons],
    requestInterceptor: authorize,
    // The curl command beside a response then omits the token.
    showMutatedRequest: false,
    deepLinking: true,
    tryItOutEnabled: true,
    docExpansion: "list",
    defaultModelsExpandDepth: -1,
    filter: true,
    validatorUrl: null,
  });
};

/** Lists the OpenAPI documents and shows the core API. Returns false if the server rejects the request. */
const listDocuments = async () => {
  const response = await fetch("/openapi/v3", { headers: credentials() });
  if (!response.ok) {
    const status = await response.json();
    showMessage(token ? `${response.status}: ${status.message}` : "Sign in with a bearer token, or open the link that kaptan ui prints and click Swagger UI.");
    return false;
  }
  const { paths } = await response.json();
  const options = Object.keys(paths).sort().map(path => new Option(path, paths[path].serverRelativeURL));
  element("documents").replaceChildren(...options);
  const core = options.find(option => option.text === "api/v1") ?? options[0];
  core.selected = true;
  element("document-picker").hidden = false;
  show(core.value);
  return true;
};

element("documents").addEventListener("change", event => show(event.target.value));

/** Exchanges the single-use code of a sign-in link for a token. Returns false if the server rejects it. */
const redeemCode = async code => {
  history.replaceState(null, "", location.pathname);
  const response = await fetch("/ui/session", { method: "POST", headers: { Authorization: `Bearer ${code}` } });
  const body = await response.json();
  if (response.ok) {
    token = body.token;
  } else {
    showMessage(body.message);
  }
  return response.ok;
};

/** A client certificate, or a server with public documents, needs no token. */
const signIn = async () => {
  showMessage("");
  const code = /^#code=([\w-]+)$/.exec(location.hash)?.[1];
  try {
    if ((!code || (await redeemCode(code))) && (await listDocuments()) && token) {
      sessionStorage.setItem(TOKEN_KEY, token);
      showMessage("Signed in.");
    }
  } catch (error) {
    showMessage(`Cannot reach the server: ${error.message}`);
  }
};

element("sign-in").addEventListener("submit", event => {
  event.preventDefault();
  token = element("token").value.trim();
  element("token").value = "";
  signIn();
});

signIn();
