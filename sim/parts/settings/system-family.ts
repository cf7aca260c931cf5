/**
 * PostgreSQL and MySQL are one model, with the same settings, checks and metrics. Every other
 * system is a family of its own.
 *
 * @param name the `name` of a system
 */
export const getSystemFamily = (name: string): string =>
  name === "postgres" || name === "mysql" ? "relational" : name;
