import { isLinkOnly, logOut, providerName, startLogin, token } from "../ui/token.js";
import { COMMON_APIS, commonKinds, withExamples } from "./document.js";

const COMMON = "Common kinds";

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

/** Forgets a token that the server rejects. Without a token, a rejection has no message, because the first page says what to do. */
const load = async (url, options = {}) => {
  const response = await fetch(url, { ...options, headers: { ...options.headers, ...(await credentials()) } });
  const body = await response.json();
  if (response.ok) {
    return body;
  }
  const message = token.get() ? (token.failure() ?? `${response.status}: ${body.message}`) : "";
  if (response.status === 401) {
    token.set(null);
  }
  throw new Error(message);
};

/** The URL of each OpenAPI document, by its API such as `apis/apps/v1`. */
let urls = {};

const selectedApi = () => {
  const api = new URLSearchParams(location.search).get("api");
  return api in urls ? api : COMMON;
};

const loadDocument = async api =>
  api === COMMON
    ? commonKinds(await Promise.all(COMMON_APIS.filter(each => each in urls).map(loadDocument)))
    : withExamples(await load(urls[api]), api);

const show = async () => {
  const api = selectedApi();
  element("documents").querySelectorAll("a").forEach(link => (link.dataset.api === api ? link.setAttribute("aria-current", "page") : link.removeAttribute("aria-current")));
  const spec = await loadDocument(api);
  if (selectedApi() !== api) {
    return;
  }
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
    docExpansion: "none",
    operationsSorter: (a, b) => a.getIn(["operation", "x-order"]) - b.getIn(["operation", "x-order"]),
    defaultModelsExpandDepth: -1,
    filter: true,
    validatorUrl: null,
  });
};

const linkTo = api => {
  const name = api.replace(/^apis\//, "").replace(/^api\//, "core/").replace(".k8s.io/", "/");
  const link = Object.assign(document.createElement("a"), { textContent: name, title: api, href: api === COMMON ? "./" : `?api=${api}` });
  link.dataset.api = api;
  link.addEventListener("click", event => {
    event.preventDefault();
    history.pushState(null, "", link.href);
    element("swagger-ui").scrollTo(0, 0);
    show().catch(showError);
  });
  return link;
};

/** Lists the OpenAPI documents, and shows the one that `?api=` names, or else the common kinds. */
const listDocuments = async () => {
  const { paths } = await load("/openapi/v3");
  urls = Object.fromEntries(Object.entries(paths).map(([api, { serverRelativeURL }]) => [api, serverRelativeURL]));
  const groups = Object.assign(document.createElement("details"), { open: true });
  groups.append(Object.assign(document.createElement("summary"), { textContent: "API groups" }), ...Object.keys(urls).sort().map(linkTo));
  element("documents").replaceChildren(linkTo(COMMON), groups);
  showSignedIn(true);
  await show();
};

const showSignedIn = signedIn => {
  element("welcome").hidden = signedIn;
  element("documents").hidden = element("swagger-ui").hidden = !signedIn;
  element("sign-out").hidden = !token.get();
};

/** A server with public documents lets anonymous users in, who may not create this review. */
const showUser = async () => {
  const body = JSON.stringify({ apiVersion: "authentication.k8s.io/v1", kind: "SelfSubjectReview" });
  const review = await load("/apis/authentication.k8s.io/v1/selfsubjectreviews", { method: "POST", headers: { "Content-Type": "application/json" }, body }).catch(() => null);
  const { username = "", groups = [] } = review?.status.userInfo ?? {};
  Object.assign(element("user"), { textContent: username, title: groups.join(", ") });
};

/** Exchanges the single-use code of a sign-in link for a token. A used link leaves the current token. */
const redeemCode = async code => {
  history.replaceState(null, "", location.pathname);
  const response = await fetch("/ui/session", { method: "POST", headers: { Authorization: `Bearer ${code}` } });
  const body = await response.json();
  if (response.ok) {
    token.set(body.token);
  } else if (token.get()) {
    showMessage(`${body.message} You are still signed in.`);
  } else {
    throw new Error(body.message);
  }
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
    await showUser();
  } catch (error) {
    showError(error);
    showSignedIn(false);
  }
};

/** Follows the theme that the user has chosen in the web UI. */
const applyTheme = () => {
  const theme = localStorage.getItem("kaptan.theme") ?? "auto";
  document.documentElement.dataset.theme = theme;
  document.documentElement.classList.toggle("dark-mode", theme === "dark" || (theme === "auto" && matchMedia("(prefers-color-scheme: dark)").matches));
};

applyTheme();
addEventListener("popstate", () => swaggerUi && element("documents").querySelector("[aria-current]").dataset.api !== selectedApi() && show().catch(showError));
element("single-sign-on").addEventListener("click", () => startLogin().catch(showError));
element("sign-out").addEventListener("click", () => logOut().then(leaving => leaving || location.reload(), showError));

element("sign-in").addEventListener("submit", event => {
  event.preventDefault();
  const entered = element("token").value.trim();
  element("token").value = "";
  // A browser refuses to send most other letters in a header.
  if (/[^ -~]/.test(entered)) {
    showMessage("A token has only ASCII characters. Copy it again.");
    return;
  }
  token.set(entered);
  signIn();
});

if (isLinkOnly) {
  element("welcome").querySelectorAll("form, pre").forEach(each => each.remove());
  element("welcome").querySelector(".muted").textContent = "kaptan ui prints a new sign-in link.";
} else {
  providerName().then(name => Object.assign(element("single-sign-on"), { hidden: !name, textContent: `Sign in with ${name}` }), showError);
}
signIn();
