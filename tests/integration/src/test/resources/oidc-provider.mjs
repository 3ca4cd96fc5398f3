// An OpenID provider for SingleSignOn.java. Its login form accepts any name and password.
//   node oidc-provider.mjs PORT PEM_WITH_KEY_AND_CERTIFICATE CLIENT_SECRET REDIRECT_URL
import { generateKeyPairSync } from "node:crypto";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";

// Only require() searches NODE_PATH.
const { default: Provider } = await import(pathToFileURL(createRequire(import.meta.url).resolve("oidc-provider")));
const [port, pemFile, secret, redirectUrl] = process.argv.slice(2);
const provider = new Provider(`https://127.0.0.1:${port}`, {
  clients: [{ client_id: "kafka-console", client_secret: secret, grant_types: ["authorization_code", "refresh_token"], redirect_uris: [redirectUrl] }],
  jwks: { keys: [generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ format: "jwk" })] },
  findAccount: (context, name) => ({ accountId: name, claims: () => ({ sub: name, email: `${name}@example.com` }) }),
  claims: { email: ["email"], profile: [] },
  // As Keycloak does by default, put the claims into the ID token, and issue a refresh token without the scope offline_access.
  conformIdTokenClaims: false,
  issueRefreshToken: () => true,
});
const pem = readFileSync(pemFile);
createServer({ key: pem, cert: pem }, provider.callback()).listen(Number(port), "127.0.0.1", () => console.log("listening"));
