const { randomUUID } = require("node:crypto");
const { test, expect } = require("@playwright/test");

test.beforeEach(async ({ page }) => {
  await page.goto(`/#${randomUUID()}`); // a book of its own, so that no test meets the data of an interrupted one
  await expect(page.getByRole("status")).toHaveText("Welcome");
});

test("begins empty", async ({ page }) => {
  await expect(page.getByRole("listitem")).toHaveCount(0);
});

test.describe("a guest", () => {
  test("signs once", { tag: "@smoke" }, async ({ page }) => {
    await page.getByLabel("Greeting").fill("Hello");
    await page.getByRole("button", { name: "Sign" }).click();
    await expect(page.getByRole("status")).toHaveText("Thank you");
    await expect(page.getByRole("listitem")).toHaveCount(1);
  });
});
