/** Machine code of `native.c`, written by `scripts/build-clock-code.ts`. */

/** An ELF file, deflated. */
export const nativeCode: string =
  'eNrtWF9sW9UZ/2zHicko16AWoglKpN6qFKjdW7UotITZxB5fpVuptCktrCVc2zeJIbEj32NoBxvOkqCceBflBXhC' +
  '2hMPe5i2CSGEVHpp0pQgbeqqqZoELW1F2ps6U6pJjYwIOdO5vre9vqrLHqbtJd/Lz9/v/Pl+53zfsX3OW0n5536f' +
  'DxwLwNPAvYuBmh+zeSN8swvEoAOCEIM1cLfVNwiNbShUj2DPw8c1A0D1nppfXV+PHb56dMb5f2TcdahHJ+xzcyTT' +
  'DP+5OcvdN0cyTXeIF/LVoyOX62xxrRNKtSlb7PbzG9bvu1P8LpcGt93XgD/UgN/UgPc14H/TgH/Fit0MS/YmbnMa' +
  'cspQtqdPJT3pVE8215u/RbymDBTVnmyOPLHdS6ayfdkc8balir29asE1S7qgKqRuioLal9WIWugZzGeKA2rPa1Jd' +
  'z95iLk2y+RwAtNfktbhyYuXJxfvd+XbxARff5uKbXHy7i3fX/yMu/nb1xnb88kEAtvHNBwGEh2PANnK/nzfNX2SM' +
  'sY0F7nPJ82cs/xXuc6nzhuWnuM8lzv/R8l/kPpc2/zvL38d9Lml+kjGG9KoZCwDED8SP80mS0tmkZMS7k9K3SWkW' +
  '9U6hCeCATE2ZXpHp5f04vDAeABCCu+kp1A+L45+yAIBML8p0EekFIYj0lEyvfMIFyPSyEJQMHPsn0gsooDmTeHwc' +
  'Sk8DeQzpddTXfRgAmGgdnSVhZAaykx3IyCKymcpXpY6twruG8LFR8UsGDk/zmL84Ej8cPzKFdEU6W3rqfiBBZCcr' +
  'N2qKk9LsJ3xTTvBFCMGp+PNJaZav5EC8+wDSH/ZLX+HwwiRXpWfEdtS7xTY8nRDbWiyhl2SdiIfMv64wJhm7adMF' +
  '3HVYbNNie/THL+wub/8a6aJMr5m/XmFszCCbLUqXRUGm15Aumm/X+Hs5L83aZHyFMWRTOPJ9S/H3crlbPCqXR8US' +
  'j1f+rTgOAFhOiIew3C0OYZmI/Vh+U3xZCHJtYeTbOWM+xOcoJ8QwDk9z8bU9iL80FT+I9F/x563l7Uf6PV+cwGfe' +
  'JNOLE6HRWbK79F20+LPju24mleeT5/FqLU8j1aowxr/ZUe/c6+ebsAF1rYrURPpGVQjOz3GFzKj8Cek51Nes93PB' +
  'zThmkE2od97lB0hMtCRHDSJY2Tud6IgxsoD0CxyZCSH9vPI31Luqsv6R+I4AED/BlSBNiOOyvuUbK25CnET6F6Sn' +
  'J/bA6CxZW/puJxHkJ69rwfGQNeepyhw+eVprnoEoMkOml2ITUmx0idzLO91tdfk8Nj7EKldnXKuUafXmEotrke6S' +
  'aZWXZ5mI4zJ9tSoES7/i4ff4hLHX+RkYnuZ75+xtvGcKRxbakpKB+pqPfmAMR75kSIkYknVZDKG+Y7MPwPzzci01' +
  'IRyZbpuKd0tLtUSMLITlcl8blg+GeYGFYs8IgHS7KC2h8Jl/1CD34KtLrchOok6az1SuHf/AnSHpLFLzhDKovMAL' +
  'YceX1p6ZJwSrqpHOmfuXeakVf8oHOIW/weq1iPScEKycx3IA9TfaUCdTYfPvXL/e+Q4AmCeXGZPpVfPTZYub4Nwf' +
  'lhlzT/UUP0NvWfOd4zs4HebbMtXaXVDSamFvNrPzLogOFfLpqKYO9EY1opCiBnvj3dgJ0VQ2tzNa1Ar8g+VFtX7Q' +
  'jmlEHexSBgYgow1teV3JkmyuD9JKLpcn7epRNV0kaju0wqqt2qqt2qqt2v/dbqywvHVvsi8Hzn/4mH0pcP67l+x2' +
  '5+frfRt/4twPbt6ba2Y+fOv+x23SxrVw617A7QEb/+H/36zXua967W1b+Hs2fmjjxzbO2HjOxme7una2P5JQU1kl' +
  '1y5ti2yLbN0ibX8so6akbUVps00BRLR+jRSIkoJIX64Y6Ve0fohkjuW0Y4M1JAWIFNQBJTI0QCBC1KMEIoV8RiEK' +
  'RNT+nt6CMqhaPZXBbBoifXlS65nODw6qOfLf2heexyXG8k4anHpwUIT6fIY849fZc/g99eKg4aoPn2u8UzcP2W1+' +
  'T/05+P5t7u1u22jfS5/x1JODky79rbeJ/6j7jYK/0wQ82OBdxMGoZ7zzbuTgpqY7699hc857QkuoHjMN1u9gp/3Z' +
  '3+i9yWNe+llbe8BzTpz3nuue8+15xoK9dnzv+TeFGmKD+A6+YI/f6um3NXzr/eZO6/d53iscO2iPT/1I/fwbPmK0' +
  'Uw==';
