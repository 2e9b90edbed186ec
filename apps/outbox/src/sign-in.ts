// A STAND-IN, NOT AUTHENTICATION: any caller can claim any name. Replace this file with your own sessions.
import type { NextFunction, Request, Response } from "express";
import { z } from "zod";

const nameValidator = z
  .string()
  .trim()
  .regex(/^\P{Cc}{1,64}$/u);

export function signIn(request: Request, response: Response): void {
  const name = nameValidator.safeParse(request.body?.name);
  if (name.success) response.cookie("customer", name.data, { sameSite: "strict" }).redirect(303, "/");
  else response.status(400).type("text").send("A name needs 1 to 64 characters, and must not be blank.\n");
}

/** Returns the signed-in customer, if any. */
export function customerOf(request: Request): string | undefined {
  const cookies = new URLSearchParams(request.get("Cookie")?.replaceAll("; ", "&"));
  return nameValidator.safeParse(cookies.get("customer")).data;
}

/**
 * Refuses a page that shows someone other than the signed-in customer. A browser's windows share their cookies, so a
 * sign-in in one changes whom the others would bill. Keep this check with your own sessions.
 */
export function requireShownCustomer(request: Request, response: Response, next: NextFunction): void {
  const shown = request.query["customer"];
  if (shown === undefined || shown === customerOf(request)) next();
  else response.sendStatus(401);
}
