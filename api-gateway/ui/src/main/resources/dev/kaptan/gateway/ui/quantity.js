const FACTORS = {
  n: 1e-9, u: 1e-6, m: 1e-3, "": 1, k: 1e3, M: 1e6, G: 1e9, T: 1e12, P: 1e15, E: 1e18,
  Ki: 2 ** 10, Mi: 2 ** 20, Gi: 2 ** 30, Ti: 2 ** 40, Pi: 2 ** 50, Ei: 2 ** 60,
};

/** The number that a quantity such as "250m" or "64Mi" means. */
export const amount = quantity => {
  const [, number, suffix] = /^([-+.\de]*?\d\.?)([a-zA-Z]*)$/.exec(String(quantity ?? 0)) ?? [];
  return Number(number ?? 0) * (FACTORS[suffix ?? ""] ?? 1);
};

/** Cores as kubectl writes them: thousandths below ten cores. */
export const cores = value => (value < 10 ? `${Math.round(value * 1000)}m` : value.toFixed(1));

export const bytes = value => {
  const units = ["", "Ki", "Mi", "Gi", "Ti", "Pi"];
  let unit = 0;
  while (value >= 1024 && unit < units.length - 1) {
    value /= 1024;
    unit++;
  }
  return `${value < 10 && unit > 2 ? value.toFixed(1) : Math.round(value)}${units[unit]}`;
};
