import { logOut, providerName, startLogin, token } from "../ui/token.js";
import { withExamples } from "./document.js";

let swaggerUi;

const element = id => document.getElementById(id);

const showMessage = text => {
  element("message").textContent = text;
};

const showError = error => showMessage(error instanceof TypeError ? `Cannot reach the server: ${error.message}` : error.message);

const credentials = async () => {
  const bearer = await token.fresh();
  return bearer ? { Authorization: `Bearer ${bearer}` } : {};
};

/** Adds the token only to requests for this server. */
const authorize = async request => {
  if (new URL(request.url, location.href).origin === location.origin) {
    request.headers = { ...request.headers, ...(await credentials()) };
  }
  return request;
};

const reportExpiry = response => {
  if (response.status === 401) {
    showMessage(token.failure() ?? "Your session has expired. Sign in again.");
  }
  return response;
};

/** Swagger UI's own dialog requires typing "Bearer", and does not apply to loading the documents. */
const hideAuthorizeButtons = () => ({
  wrapComponents: {
    authorizeBtn: () => () => null,
    authorizeOperationBtn: () => () => null,
  },
});

/** Forgets a token that the server rejects. */
const load = async url => {
  const response = await fetch(url, { headers: await credentials() });
  const body = await response.json();
  if (response.ok) {
    return body;
  }
  const message = token.get()
    ? (token.failure() ?? `${response.status}: ${body.message}`)
    : "Sign in with a bearer token, or open the link that kaptan ui prints and click Swagger UI.";
  if (response.status === 401) {
    token.set(null);
  }
  throw new Error(message);
};

const show = async () => {
  const { value: url, selectedOptions: [{ text: api }] } = element("documents");
  const spec = withExamples(await load(url));
  if (element("documents").value !== url) {
    return;
  }
  history.replaceState(null, "", `?api=${api}${location.hash}`);
  if (swaggerUi) {
    swaggerUi.specActions.updateSpec(JSON.stringify(spec));
    return;
  }
  swaggerUi = SwaggerUIBundle({
    spec,
    dom_id: "#swagger-ui",
    plugins: [hideAuthorizeButtons],
    requestInterceptor: authorize,
    responseInterceptor: reportExpiry,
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

/** Lists the OpenAPI documents, and shows the one that `?api=` names, or else the core API. */
const listDocuments = async () => {
  const { paths } = await load("/openapi/v3");
  const options = Object.keys(paths).sort().map(path => new Option(path, paths[path].serverRelativeURL));
  const named = name => options.find(option => option.text === name);
  element("documents").replaceChildren(...options);
  (named(new URLSearchParams(location.search).get("api")) ?? named("api/v1") ?? options[0]).selected = true;
  element("document-picker").hidden = false;
  await show();
};

/** Exchanges the single-use code of a sign-in link for a token. */
const redeemCode = async code => {
  history.replaceState(null, "", location.pathname);
  const response = await fetch("/ui/session", { method: "POST", headers: { Authorization: `Bearer ${code}` } });
  const body = await response.json();
  if (!response.ok) {
    throw new Error(body.message);
  }
  token.set(body.token);
};

/** A client certificate, or a server with public documents, needs no token. */
const signIn = async () => {
  showMessage("");
  const code = /^#code=([\w-]+)$/.exec(location.hash)?.[1];
  try {
    if (code) {
      await redeemCode(code);
    }
    await listDocuments();
    showMessage(token.get() ? "Signed in." : "");
  } catch (error) {
    showError(error);
  }
  element("sign-out").hidden = !token.get();
};

element("documents").addEventListener("change", () => show().catch(showError));
element("single-sign-on").addEventListener("click", () => startLogin().catch(showError));
element("sign-out").addEventListener("click", () => logOut().then(leaving => leaving || location.reload(), showError));

element("sign-in").addEventListener("submit", event => {
  event.preventDefault();
  token.set(element("token").value.trim());
  element("token").value = "";
  signIn();
});

providerName().then(name => Object.assign(element("single-sign-on"), { hidden: !name, textContent: `Sign in with ${name}` }), showError);
signIn();
