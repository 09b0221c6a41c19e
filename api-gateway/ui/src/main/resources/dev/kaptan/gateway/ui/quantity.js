const FACTORS = {
  n: 1e-9, u: 1e-6, m: 1e-3, "": 1, k: 1e3, M: 1e6, G: 1e9, T: 1e12, P: 1e15, E: 1e18,
  Ki: 2 ** 10, Mi: 2 ** 20, Gi: 2 ** 30, Ti: 2 ** 40, Pi: 2 ** 50, Ei: 2 ** 60,
};

/** Parses a quantity such as "250m" or "64Mi". */
export const parseQuantity = quantity => {
  const [, number, suffix] = /^([-+.\de]*?\d\.?)([a-zA-Z]*)$/.exec(String(quantity ?? 0)) ?? [];
  return Number(number ?? 0) * (FACTORS[suffix ?? ""] ?? 1);
};

/** Formats cores like kubectl: in millicores below ten cores. */
export const formatCores = value => (value < 10 ? `${Math.round(value * 1000)}m` : value.toFixed(1));

export const formatBytes = value => {
  const units = ["", "Ki", "Mi", "Gi", "Ti", "Pi"];
  let unit = 0;
  while (value >= 1024 && unit < units.length - 1) {
    value /= 1024;
    unit++;
  }
  return `${value < 10 && unit > 2 ? value.toFixed(1) : Math.round(value)}${units[unit]}`;
};
