/** Machine code of `native.c`, written by `scripts/build-clock-code.ts`. */

/** An ELF file, deflated. */
export const nativeCode: string =
  'eNrtWF1sFFUUPt3ttkv5mWJAG4PQhCGI4q5jwFSguitdPSRDgrQIKFqn3Wm70O42O3cF/N3alvR2HdIX5cnEJx98' +
  'MGoMISTYlZZiSTRIDDFBEYiFKVtTYkKzhNJr7uwMzG5Y8MHoS8/Lt+ebe+/5zj1ndvfe90PyC66SErDNDc8C9y64' +
  'c37A4gcqbw+BANSABwIwD+aaYz1Q3Dq9+QjWOnxeGQBkF+T87NJ8rCnJR3ue6z7zrkE+2mFfGiPhMvjnZqe7dYyE' +
  'S+8Rz1uSj7ZcrrPckSckc0uWW89/W750673ib3RocNoDRfgdRfiVRfiSIvwHRfjdZuwymLI28Sn7QVTpjDS2qqSx' +
  'uakxEm2J3SHeVNoTamMkSp5eU0g2RVojUVL4rCnR0qLGHas0x1WF5C0RV1sjGlHjjR2xcKJdbXxTyhvZkog2k0gs' +
  'CgDVOXnljpqYdXLwLme9HbzbwVc5+FIHX+3gnf3/qIO/W7+xtW8tAWAr3lkCICwLAFvB/Tb+aPwCY4ytiHOfSx4/' +
  'bfq7uc+ljqdNv4n7XOL4l6b/Cve5tPFPTX8r97mk8QHGGNIrRsANENwWPMYXCUlnQlI62BCS/ghJo6jXCqUA22Rq' +
  'yPSyTC/VY9dEnxtA8GyiJ1DfJfYdZW4AmV6Q6STS84IH6QmZXj7CBcj0kuCR0tj7J9LzKKAxUre6D5LPAnkc6TXU' +
  'F3/mBuiv6BkllcjSyI7XICOTyEYy55I1TwofpYXD6YxLSmPXMI/56mvBXcHXhpDOSGeSGx4E4kF2PHM9pzgkjR7h' +
  'mzLIkxA8Q8GXQ9Ioz2RbsGEb0lv10jnsmhjgqvSwWI16g1iFJ+vEqnJT6EVZJ+IO48cZxqT0Jlp6HtfvEqu0wGZ9' +
  '9flNqTW/Ip2U6VXjvRnGetNklUnpsijI9CrSSeNAjl/IeWnUIoMzjCEbwu6b5YnP5VSDuE9O9YhJHi/1odgHAJiq' +
  'E3dgqkHsxBQR2zD1jviG4OHaKpFv54jxCF8jVSdWYtcwF5/bg+DrQ8HtSP8KvmymV4/0Jk9O4CuvlOmFfm/PKNmU' +
  'vOFPPHds/e2i8nryOl7J1ak7mxV6+Tc76rVbXHwTlqOuZZEaSN/OCp7xMa6QpTNfIT2L+vylLi64DHvTZCXqtXNc' +
  'AHX95aGeNBHM6p2sqwkwMoH0e+we8SL9LvMT6huzsv6NeFAACA5yJUjrxD5Zf+J3M26dOID0B6Qn+zdDzyhZlLyx' +
  'jgjyM9c0T5/XXPNEZgyfOamVjYAfWVqmFwP9UqBniizkg+aZQ74L9HWyzJURR5Yyzd5OMbEI6XqZZnl7pojYJ9M9' +
  'WcGTfJeH31wi9O7l70DXMN87e2+DjUPYPVEVktKoz//mFmPYfYohJaJX1mXRi/raVSUAxtfTudJ4sXu4aijYIE3l' +
  'CtE9USmnWqswtb2SN5g38LwASNeI0hQK37p60mQB7pmqQHYcdVJ2OnP12CfOCklnkBqDSoeykzfC2lPmnhmDgtnV' +
  'SMeM+mneaomH+QS78ZeboyaRnhU8md8w5Ub97SrUyVCl8TPXr9ceBADj+DRjMr1iHJ02uX7OfTHNmHOpDfwdet9c' +
  '7yzfweFKvi1DFQ1xpVmNb4mE180Bf2c81uzX1PYWv0YUktBgS7ABa8HfFImu8ye0OP9gen6tDbT9GlE7Nirt7RDW' +
  'Op/Yq0RIJNoKzUo0GiPV6j61OUHUaqiAWZu1WZu1WZu1/92uz7CYeW6yDgf2f/iAdSiw/7snref2z9chC+fa54Pb' +
  '5+acGcvunP/Mc7OFi+DOuYDbQxb+4vpv8rXPq4V2wBL+sYWfWXjYwhELz9oJ+rQ2jcSJ0gS+1mjC16ZobeAL749q' +
  '+ztySOLgi6vtiq+znYCPqPsI+OKxsEIU8KltjS1xpUM1RyodkWbwtcaIOfJfMl6XKcZi9rba9bVRhPz6eAvmL7bW' +
  'cBXU38a0o94ljvl2HzxiPXMV9JONh+5yDnfaCuuc+XxBf9g44NBfcZf4jznvHPi9i7sAi9xz2OgvmG/fA9m4svTe' +
  '+tdanH0/UO7Nx3CR/G2stT67it0fFVgh/aKl3V3Q9/b9zbWC97XgWgq2WPEL32dDyCEWie915OG+i84nrQA771P/' +
  'vwFSn6av';
