// Nothing here is for the harness. It has no webServer, because the harness starts the services.
module.exports = {
  testDir: "e2e",
  timeout: 20_000,
  expect: { timeout: 3_000 },
  use: {
    baseURL: "http://localhost:3000",
    launchOptions: { executablePath: "/usr/bin/chromium" },
  },
};
