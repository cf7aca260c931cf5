/** Replaces the map projections that Observable Plot imports, because no page draws a map. */

function rejectMap() {
  throw new Error("map projections are not part of this page");
}

/** Plot calls this while it loads, to define a projection. */
export const geoTransform = () => ({ stream: rejectMap });

export {
  rejectMap as geoAlbers,
  rejectMap as geoAlbersUsa,
  rejectMap as geoAzimuthalEqualArea,
  rejectMap as geoAzimuthalEquidistant,
  rejectMap as geoCentroid,
  rejectMap as geoClipRectangle,
  rejectMap as geoConicConformal,
  rejectMap as geoConicEqualArea,
  rejectMap as geoConicEquidistant,
  rejectMap as geoEqualEarth,
  rejectMap as geoEquirectangular,
  rejectMap as geoGnomonic,
  rejectMap as geoGraticule10,
  rejectMap as geoMercator,
  rejectMap as geoOrthographic,
  rejectMap as geoPath,
  rejectMap as geoStereographic,
  rejectMap as geoStream,
  rejectMap as geoTransverseMercator,
};
